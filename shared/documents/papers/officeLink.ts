import { inLanguages } from './words.ts'

/** Private IPv4 and IPv6 addresses, bare computer names, and the suffixes that no public name has. */
const PRIVATE_HOST =
  /^(?:(?:10\.\d+|192\.168|172\.(?:1[6-9]|2\d|3[01]))\.\d+\.\d+|\[f[cd]\w\w:.*|(?!localhost$)[\w-]+|.+\.(?:local|lan|internal|test|home\.arpa))$/u

/** Whether a link opens only on the server's own network. */
export const isOfficeLink = (link: string): boolean =>
  PRIVATE_HOST.test(/^https?:\/\/(\[[^\]]*\]|[^:/?#]*)/u.exec(link.toLowerCase())?.[1] ?? '')

export const OFFICE_ONLY = inLanguages({
  'zh-Hans': '请连上单位的网络（Wi-Fi）再打开，用手机流量或在家连不上。',
  'zh-Hant': '請連上單位的網路（Wi-Fi）再開啟，用行動數據或在家連不上。',
  en: 'Open this on the office network (Wi-Fi). It cannot be reached from home or over mobile data.',
})

/** A message for a chat, with a line on where its link opens if that is not everywhere. */
export const withReach = (message: string, link: string, lang: keyof typeof OFFICE_ONLY): string =>
  isOfficeLink(link) ? `${message}\n${OFFICE_ONLY[lang]}` : message
