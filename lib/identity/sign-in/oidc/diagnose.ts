import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { finding } from '@/lib/core/findings/make-finding';
import { show } from '@/lib/core/show';
import { type TestReport, tryStep } from '../report';
import { withAdvice } from '../symptoms';
import {
  authorizationUrl,
  CLOCK_TOLERANCE_S,
  newChallenge,
  oauthError,
  oauthEvidence,
  redeemCode,
  redirectUri,
  scopesOf,
} from './client';
import { discover, type Provider, withKeys } from './discovery';
import { type Oidc, request } from './request';

/** A provider that accepts the request, and may show no page, reports at the redirect URI that nobody is signed in. */
async function testRedirect(provider: Provider, report: TestReport): Promise<void> {
  const url = await authorizationUrl(provider, newChallenge());
  url.searchParams.set('prompt', 'none');
  const { status, location } = await request(provider.config, url.href);
  const query = location?.startsWith(redirectUri()) ? new URL(location).searchParams : undefined;
  if (!query) {
    const text = {
      en: `The identity provider did not confirm Deck’s redirect URI. In the provider’s client settings for Deck, enter exactly ${redirectUri()} as the redirect URI.`,
      zh: `身份提供方未确认 Deck 的回调地址。请在身份提供方的客户端设置中，将回调地址设为 ${redirectUri()}（须完全一致）。`,
      seen: `HTTP ${status}`,
    };
    report.findings.push(
      status >= 400 ? finding.error('OIDC-REDIRECT', text) : finding.warning('OIDC-REDIRECT', text),
    );
    return;
  }
  if (!/_required$/.test(query.get('error') ?? 'login_required'))
    throw withAdvice(
      new AppError('OIDC-DENIED', {
        en: 'The provider rejected the sign-in request. Check the scopes and the client’s settings.',
        zh: '身份提供方拒绝了登录请求。请检查 Scope 和客户端设置。',
        seen: oauthError(Object.fromEntries(query)),
      }),
      oauthEvidence(Object.fromEntries(query)),
    );
  report.passed.push({ en: 'The provider accepts the redirect URI.', zh: '身份提供方已接受回调地址。' });
}

function testOffers(provider: Provider, { findings }: TestReport): void {
  const { claims_supported: claims, grant_types_supported: grants } = provider.metadata;
  const { groupsClaim } = provider.config;
  if (claims && !claims.some((claim) => claim === groupsClaim || groupsClaim.startsWith(`${claim}.`)))
    findings.push(
      finding.warning('OIDC-GROUPS', {
        en: `The provider does not list ${show(groupsClaim)} as a supported claim. Deck reads each user’s groups from this claim, so make sure that the provider sends it.`,
        zh: `身份提供方支持的声明（claim）中未列出 ${show(groupsClaim)}。Deck 从该声明读取用户所属的组，请确认身份提供方会发送该声明。`,
        seen: claims.join(', '),
      }),
    );
  if (!scopesOf(provider).includes('offline_access') || grants?.includes('refresh_token') === false)
    findings.push(
      finding.warning('OIDC-REFRESH', {
        en: 'Deck needs a long-lived refresh token to recheck a user’s account, and the sign-in provider might not issue one. Without that token, a user who is removed from the provider can keep using Deck until their session ends.',
        zh: 'Deck 需要长期有效的刷新令牌来复查用户账户，但身份提供方可能不会签发。没有该令牌时，用户即使已从身份提供方删除，在会话结束前仍可使用 Deck。',
        remedy: {
          en: 'In the identity provider’s settings for Deck’s client, allow the offline_access scope and the refresh token grant.',
          zh: '请在身份提供方的设置中，允许 Deck 的客户端使用 offline_access Scope 和刷新令牌模式。',
        },
      }),
    );
}

function testClock({ clockOffsetMs }: Provider, { findings }: TestReport): void {
  const seconds = Math.round(Math.abs(clockOffsetMs) / 1000);
  if (seconds <= CLOCK_TOLERANCE_S) return;
  findings.push(
    finding.warning('OIDC-CLOCK', {
      en: `The clocks of Deck and the identity provider differ by ${seconds} seconds, so Deck may reject ID tokens.`,
      zh: `Deck 与身份提供方的时钟相差 ${seconds} 秒，Deck 可能会拒绝 ID 令牌。`,
      remedy: {
        en: 'Synchronize the clocks of both servers with NTP.',
        zh: '请使用 NTP 同步两台服务器的时钟。',
      },
    }),
  );
}

/** Tests everything that needs no user: discovery, keys, the client's secret and the redirect URI. */
export async function diagnoseOidc(config: Oidc): Promise<TestReport> {
  const report: TestReport = { passed: [], findings: [] };
  await tryStep(report, async () => {
    const provider = await withKeys(await discover(config));
    report.passed.push({
      en: 'Deck read the provider’s discovery document and signing keys.',
      zh: '已读取身份提供方的发现文档和签名密钥。',
    });
    testOffers(provider, report);
    testClock(provider, report);
    // Providers authenticate the client before they reject the made-up code.
    const challenge = newChallenge();
    await redeemCode(provider, new URLSearchParams({ code: 'deck-test', state: challenge.state }), challenge);
    report.passed.push({
      en: 'The identity provider reported no problem with the client ID or client secret.',
      zh: '身份提供方未拒绝客户端 ID 和密钥。',
    });
    await testRedirect(provider, report);
  });
  return report;
}
