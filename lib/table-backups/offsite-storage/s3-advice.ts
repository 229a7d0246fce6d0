import { AppError } from '@/lib/core/errors/errors';
import { NOTE } from '@/lib/core/errors/fixed-notes';
import { adviceFor, proxySymptoms, type Symptom, urlSymptoms } from '@/lib/core/errors/symptoms';

/** With the bucket in the host name, the storage needs a wildcard in DNS and in its certificate. */
const bucketInName: Symptom = [
  /ENOTFOUND|EAI_AGAIN|ALTNAME/,
  {
    en: 'Deck put the bucket in front of the endpoint’s host name. For self-hosted storage, tick “Use path-style addressing”. Otherwise check “Endpoint”, “Bucket” and DNS, or set HTTPS_PROXY if Deck’s host needs a proxy.',
    zh: 'Deck 将存储桶名称加在了 Endpoint 的主机名之前。自建存储请勾选“使用路径式寻址”；否则请检查 Endpoint、“存储桶”和 DNS，如须经代理访问，请设置 HTTPS_PROXY。',
    targets: ['field location.pathStyle', 'field location.endpoint', 'field location.bucket'],
  },
];

const responses: Symptom[] = [
  [
    new RegExp(String.raw`${NOTE.expectedEndpoint} ([\w.:-]+)`),
    {
      en: 'The bucket is in a different region. Set “Endpoint” to $1, and “Region” to match.',
      zh: '存储桶位于其他区域。请将 Endpoint 改为 $1，并相应修改“区域”。',
      targets: ['field location.endpoint', 'field location.region'],
    },
  ],
  [
    new RegExp(String.raw`(?:expecting '|${NOTE.expectedRegion} )([\w-]+)`),
    { en: 'Set “Region” to $1.', zh: '请将“区域”改为 $1。', targets: ['field location.region'] },
  ],
  [
    /AuthorizationHeaderMalformed|InvalidRegion|IllegalLocationConstraint|PermanentRedirect/,
    {
      en: 'Set “Region” and “Endpoint” to those of the bucket, as the provider’s console shows them.',
      zh: '请按服务商控制台中该存储桶的信息填写“区域”和 Endpoint。',
      targets: ['field location.region', 'field location.endpoint'],
    },
  ],
  [
    /PublicEndpointForbidden/,
    {
      en: 'Alibaba OSS does not let this account use the public endpoint. In “Endpoint”, enter the internal endpoint. Or bind the domain BUCKET.example.com to the bucket, enter example.com and clear “Use path-style addressing”.',
      zh: '阿里云 OSS 不允许该账号使用外网 Endpoint。请改用内网 Endpoint；或为存储桶绑定域名 BUCKET.example.com，在 Endpoint 中填写 example.com，并取消勾选“使用路径式寻址”。',
      targets: ['field location.endpoint', 'field location.pathStyle'],
    },
  ],
  [
    /must be made to API port/,
    {
      en: '“Endpoint” points to MinIO’s web console. Use its API port, which is usually 9000.',
      zh: 'Endpoint 指向的是 MinIO 的 Web 控制台。请改用其 API 端口（通常为 9000）。',
      targets: ['field location.endpoint'],
    },
  ],
  [
    /InvalidAccessKeyId|InvalidToken|ExpiredToken/,
    {
      en: 'The storage does not know this “Access key”. Check that it is active, belongs to this endpoint and is not swapped with the secret key. Temporary keys are not supported.',
      zh: '存储服务不识别该 Access Key。请确认它已启用、属于该 Endpoint，且未与 Secret Key 填反。不支持临时密钥。',
    },
  ],
  [
    /SignatureDoesNotMatch/,
    {
      en: 'Enter the “Secret key” again. If it is right and the storage is behind a reverse proxy, have that proxy pass the Host header unchanged (nginx: proxy_set_header Host $http_host).',
      zh: '请重新输入 Secret Key。若密钥无误且存储位于反向代理之后，请让代理原样转发 Host 请求头（nginx：proxy_set_header Host $http_host）。',
      targets: ['field secretKey'],
    },
  ],
  [
    /RequestTimeTooSkewed/,
    {
      en: 'The clocks of Deck’s host and the storage differ too much. Synchronise both with NTP.',
      zh: 'Deck 所在主机与存储服务的时间相差过大。请用 NTP 同步两者的时间。',
    },
  ],
  [
    /NoSuchBucket|InvalidBucketName/,
    {
      en: 'Create the bucket, or correct “Bucket”. On Tencent COS, the name ends with the APPID, as in backups-1250000000.',
      zh: '请先创建存储桶，或更正“存储桶”。腾讯云 COS 的存储桶名称须带 APPID，如 backups-1250000000。',
      targets: ['field location.bucket'],
    },
  ],
  [
    /HTTP 403 AccessDenied/,
    {
      en: 'Allow this access key s3:ListBucket and s3:ListBucketMultipartUploads on the bucket, and s3:GetObject, s3:PutObject, s3:DeleteObject and s3:AbortMultipartUpload under the prefix. Check the bucket’s policy for address limits, and the “Secret key”.',
      zh: '请为该 Access Key 授予存储桶的 s3:ListBucket 和 s3:ListBucketMultipartUploads 权限，以及前缀下的 s3:GetObject、s3:PutObject、s3:DeleteObject 和 s3:AbortMultipartUpload 权限，并检查存储桶策略中的来源地址限制和 Secret Key。',
      targets: ['field secretKey'],
    },
  ],
  [
    /HTTP 413/,
    {
      en: 'A proxy in front of the storage limits the size of requests. Remove the limit (nginx: client_max_body_size 0). Deck uploads parts of 8 MiB or more.',
      zh: '存储前面的代理限制了请求大小。请取消该限制（nginx：client_max_body_size 0）。Deck 上传的分片不小于 8 MiB。',
    },
  ],
  [
    /HTTP 30\d/,
    {
      en: 'Deck does not follow a redirect. Enter the final address in “Endpoint”, usually with https://.',
      zh: 'Deck 不跟随重定向。请在 Endpoint 中填写最终地址（通常以 https:// 开头）。',
      targets: ['field location.endpoint'],
    },
  ],
  [
    /HTTP 40[45]( ·|$)/,
    {
      en: 'This address does not serve the S3 API. In “Endpoint”, enter the API’s address and port, not those of a web console.',
      zh: '该地址提供的不是 S3 API。请在 Endpoint 中填写 API 的地址和端口，而不是 Web 控制台的地址。',
      targets: ['field location.endpoint'],
    },
  ],
];

/** Returns the error with a remedy that names the setting to change, if its symptom is known. */
export function withAdvice(error: AppError, pathStyle: boolean): AppError {
  const remedy = adviceFor(error.detail.seen ?? '', [
    ...proxySymptoms,
    ...responses,
    ...(pathStyle ? [] : [bucketInName]),
    ...urlSymptoms({ en: 'Endpoint', zh: 'Endpoint' }).map(
      ([sign, advice]): Symptom => [sign, { ...advice, targets: ['field location.endpoint'] }],
    ),
  ]);
  return remedy ? new AppError(error.code, { ...error.text, ...error.detail, remedy }) : error;
}
