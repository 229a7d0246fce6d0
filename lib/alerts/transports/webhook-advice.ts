import { NOTE } from '@/lib/core/errors/fixed-notes';
import { adviceFor, proxySymptoms, type Symptom, urlSymptoms } from '@/lib/core/errors/symptoms';
import type { Text } from '@/lib/core/text';

/** DingTalk uses one code for all its security settings, so its messages tell them apart, in either language. */
const chatServices: Symptom[] = [
  [
    new RegExp(String.raw`${NOTE.otherService} (\w+)`),
    { en: 'This is a $1 address. Set “Receiver” to match.', zh: '这是 $1 的地址，请相应修改“接收方”。' },
  ],
  [
    /keywords not in content|关键词不匹配|:19024\b/,
    {
      en: 'The robot requires a keyword. Add “DolphinDB Deck” to its keywords.',
      zh: '机器人设置了自定义关键词。请将“DolphinDB Deck”加入其关键词。',
    },
  ],
  [
    /sign not match|invalid timestamp|签名(不匹配|过期)|:19021\b/,
    {
      en: 'Enter the robot’s secret in “Signing key”. If it is right, correct the clock of Deck’s host.',
      zh: '请在“签名密钥”中填写机器人的加签密钥。若密钥无误，请校准 Deck 所在主机的时间。',
    },
  ],
  [
    /not in whitelist|白名单|ip not allowed/i,
    {
      en: 'Add the public address of Deck’s host, or of its proxy, to the robot’s IP allow list.',
      zh: '请将 Deck 所在主机（或其代理）的出口 IP 加入机器人的 IP 白名单。',
    },
  ],
  [
    /:(93000|30000[15]|19001)\b|invalid_token|no_service|channel_(not_found|is_archived)/,
    {
      en: 'The robot or its channel does not exist. Copy the whole webhook URL into “Address” again, including its key or token.',
      zh: '该机器人或其群聊不存在。请将完整的 Webhook 地址（含 key 或 token）重新复制到“地址”中。',
    },
  ],
  [
    /:400102\b/,
    {
      en: 'The robot is disabled. Turn it on in the settings of its group.',
      zh: '该机器人已停用，请在群设置中启用。',
    },
  ],
  [
    /:90030\b/,
    {
      en: 'DingTalk’s limit on webhook calls is used up. If it does not clear in a few minutes, ask your DingTalk administrator to raise the quota, and use another channel until then.',
      zh: '钉钉的 Webhook 调用次数已达上限。若几分钟后仍未恢复，请联系钉钉管理员提高额度，在此之前请改用其他渠道。',
    },
  ],
  [
    /:(130101|410100|660026|45009|11232)\b|^HTTP 429/,
    {
      en: 'The receiver limits how often it accepts messages. Wait a few minutes, and give Deck a robot of its own.',
      zh: '接收方限制了发送频率。请等待几分钟，并为 Deck 单独创建一个机器人。',
    },
  ],
  [
    /msg_type need|no_text|invalid_payload/,
    {
      en: 'The service expects a different message format. Set “Receiver” to that service.',
      zh: '该服务要求其他消息格式。请将“接收方”改为对应的服务。',
    },
  ],
];

const statuses: Symptom[] = [
  [
    /^HTTP 3/,
    {
      en: 'Deck does not follow redirects. Enter the final URL in “Address”. Check https:// and a trailing slash.',
      zh: 'Deck 不跟随重定向。请在“地址”中填写最终的 URL，注意 https:// 和末尾的斜杠。',
    },
  ],
  [
    /^HTTP 40[13]/,
    {
      en: 'The receiver denied access. Check the token in “Address”, the “Signing key” and the receiver’s IP allow list. Deck sends no Authorization header.',
      zh: '接收方拒绝访问。请检查“地址”中的令牌、“签名密钥”和接收方的 IP 白名单。Deck 不发送 Authorization 请求头。',
    },
  ],
  [
    /^HTTP (40[45]|410)|^HTTP 2.* · <(!doctype|html)/i,
    {
      en: 'This URL does not look like a webhook. Check the path in “Address”: it must accept POST requests without a sign-in.',
      zh: '该 URL 似乎不是 Webhook。请检查“地址”中的路径：它须无需登录即可接收 POST 请求。',
    },
  ],
  [
    /^HTTP (400|415|422)/,
    {
      en: 'The receiver does not understand the message. Check that “Receiver” matches the service.',
      zh: '接收方无法解析该消息。请确认“接收方”与实际的服务一致。',
    },
  ],
];

const symptoms = [
  ...proxySymptoms,
  ...chatServices,
  ...urlSymptoms({ en: 'Address', zh: '地址' }),
  ...statuses,
];

/** Returns the setting to change, given the `answer` of `sendWebhook`. */
export const webhookAdvice = (answer: string): Text | undefined => adviceFor(answer, symptoms);
