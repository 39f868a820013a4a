const HOME = /[职職教劳勞员員]工[之小]家|建家|(?:staff|workers?['’]?s?) (?:home|house|club)/iu
const OTHER_NAMES = /模[范範]之家|(?:[四五六]有|星[级級])工[会會]/u
const ASSESSMENT =
  /(?:考核|考[评評]|[评評][分比]|[验驗]收)(?:[办辦]法|[细細][则則]|[标標][准準]|表)|score ?sheet/iu
/** A yearly plan or summary that only mentions the 职工之家. */
const YEARLY = /工[会會](?:\d{4}年度?|年度)?工作(?:计划|計[劃畫]|要[点點]|[总總][结結])/u

export const namesHome = (title: string | null): boolean => HOME.test(title ?? '')

export const hasScoreSheet = (title: string | null): boolean =>
  [HOME, OTHER_NAMES, ASSESSMENT].some((pattern) => pattern.test(title ?? ''))

/** Whether a federation files it under 职工之家. */
export const isScheme = (title: string | null): boolean =>
  (namesHome(title) || OTHER_NAMES.test(title ?? '')) && !YEARLY.test(title ?? '')
