import { describe, expect, it } from 'vitest';
import { reachableHost, vendorConsoleUrl } from './vendor-link';

const node = { host: '10.0.0.80', port: 8800, publicNames: ['172.17.0.1', 'ddb1.corp.example.com'] };

describe('a node’s address for the user’s browser', () => {
  it('is the host name that the browser already uses, if the node has that name', () => {
    expect(reachableHost(node, '10.0.0.80')).toBe('10.0.0.80');
    expect(reachableHost(node, 'DDB1.corp.example.com')).toBe('ddb1.corp.example.com');
  });
  it('is otherwise the node’s name that most closely matches the browser’s host name', () => {
    expect(reachableHost(node, 'deck.corp.example.com')).toBe('ddb1.corp.example.com');
    expect(reachableHost(node, '10.0.0.7')).toBe('10.0.0.80');
    expect(reachableHost({ ...node, publicNames: ['', ' '] }, 'deck.corp')).toBe('10.0.0.80');
  });
  it('is the address that Deck uses when the browser runs on the same machine as Deck', () => {
    for (const host of ['localhost', '127.0.0.1', '[::1]', ''])
      expect(reachableHost(node, host)).toBe('10.0.0.80');
  });
  it('has the port of the node and the protocol of its console', () => {
    expect(vendorConsoleUrl(node, { host: 'localhost' })).toBe('http://10.0.0.80:8800/');
    expect(vendorConsoleUrl(node, { host: 'x.corp.example.com', https: true })).toBe(
      'https://ddb1.corp.example.com:8800/',
    );
    expect(vendorConsoleUrl({ host: 'fd00::80', port: 8800, publicNames: [] }, { host: 'localhost' })).toBe(
      'http://[fd00::80]:8800/',
    );
  });
});
