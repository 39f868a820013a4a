/** 原定于4月举行的比赛推迟到6月: the time that was planned before holds no more; what is done is done at the new one, if there is one. */

const PLANNED = /原(?:定|计划|拟|安排)/u
/** Where the new time follows. */
const MOVED =
  /(?:推迟|延迟|延期|延后|推后|顺延|提前|提早|调整|改期|改|移|统一|合并)(?:到|至|为|在|于)(?=[^，,。；;]{0,8}月)/u
const CALLED_OFF = /推迟|延迟|延期|暂缓|取消|暂停|停办|不再|另行通知|另定|待定/u

/** The words with what stands before the new time blanked out, or all of them where there is none; offsets stay. */
export function withoutOldTimes(plain: string): string {
  const planned = plain.search(PLANNED)
  if (planned < 0) return plain
  const moved = planned + plain.slice(planned).search(MOVED)
  const until = moved >= planned ? moved : CALLED_OFF.test(plain) ? plain.length : 0
  return `${'＊'.repeat(until)}${plain.slice(until)}`
}

/** 原定于4月举行的比赛: the words without the time that was planned. */
export const withoutOldTime = (clause: string): string =>
  clause.replace(/^原(?:定|计划|拟|安排)(?:于|在)?[^，,的]{2,20}(?:进行|举行|举办|召开|开展)?的/u, '')

/** 统一于9月举行: a clause that only says when what stands before it is done instead. */
export const movesOnly = (clause: string): boolean => clause.search(MOVED) === 0
