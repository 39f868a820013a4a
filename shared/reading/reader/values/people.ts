/** The grammar of people: names with separators between them. Brackets belong to the name before them. */
import { pattern, withFlags, words } from '../text/patterns.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { isOpenAnswer } from './open.ts'

/** The last character of a department's name. */
export const BODY_SUFFIX = /[部处處委室组組会會科办辦队隊]$/u
const SURNAMES =
  '王李张刘陈杨黄赵吴周徐孙马朱胡郭何林罗高郑梁谢宋唐许邓韩冯曹彭曾肖田董潘袁蔡蒋余于杜叶程魏苏吕丁任卢姚沈钟姜崔谭陆范汪廖石贾夏韦傅方邹孟熊秦邱江尹薛段雷侯龙史陶黎贺顾毛郝龚邵钱严戴孔汤小老張劉陳楊黃趙吳孫羅鄭謝許鄧韓馮蕭蔣葉蘇呂盧賴'
const PERSON = pattern`^[${SURNAMES}].{1,2}$`
/** 王芳, 女工委, 工会主席: a whole name, unlike the 劳动 of 劳动和社会保障科. */
const WHOLE_NAME = pattern`${PERSON}|${BODY_SUFFIX}|(?:[局厂校院站所长员师＊]|主席|主任|书记|中心|车间|行政|单位|部门)$`
export const isWholeName = (name: string): boolean => WHOLE_NAME.test(name)
export const isPerson = (name: string): boolean => PERSON.test(name)
export const ENGLISH_BODIES = words`committee team group department office officer unit board council rep representative manager lead`
const ENGLISH_BODY = withFlags('i', pattern`${ENGLISH_BODIES}s?$`)
/** Health and Safety Committee is one name. Tom and the Social Committee are two. */
const isEnglishCompound = (left: string, right: string): boolean =>
  /^(?:the )?\S+$/iu.test(left) &&
  !ENGLISH_BODY.test(left) &&
  /^(?!the )\S+ /u.test(right) &&
  ENGLISH_BODY.test(right)

/** The titles of a committee's officers. */
export const ENGLISH_OFFICES = words`chairs? chairperson secretary treasurer presidents? directors? coordinators?`
const ENGLISH_ROLE = withFlags('i', ENGLISH_BODY, pattern`\b${ENGLISH_OFFICES}$`)

/** Press/Web officers, 文体/宣传委员: the word before the slash shares the noun after it. */
function sharesNoun(left: string, right: string): boolean {
  // 正/副主席, Men's/Ladies' captain: one character, or a possessive, is nobody's name.
  if (/^\p{Script=Han}$|^\S+(?:['’]s|s['’])$/u.test(left)) return true
  const [next = ''] = right.split(/[/／]/u).slice(-1)
  if (/^\p{Script=Han}{2}$/u.test(left))
    return next.length > left.length && WHOLE_NAME.test(next) && !PERSON.test(next) && !WHOLE_NAME.test(left)
  return (
    /^[a-z/]+$/iu.test(left) &&
    !ENGLISH_ROLE.test(left) &&
    /^(?!the |vice )[a-z]+ [a-z]+$/iu.test(next) &&
    ENGLISH_ROLE.test(next)
  )
}

const BRACKETS = /[（(][^（()）]{0,80}[）)]/gu
const SLASH = /[/／](?: and )?/gu
/** 王芳、李红, Tom + Anne, and 王芳 李红. */
const SEPARATOR = /[\n、，,；;+＋](?: and )?|(?<=[\p{Script=Han}＊])\s+(?=\p{Script=Han})/gu
const CONJUNCTION = /(?<=[\p{Script=Han}＊]{2})(?:以及|[和及与])(?=\p{Script=Han}{2})| (?:and|&) /gu
const ROLE_VERB =
  /(?:具[体體]|共同)?(?:[负負][责責]|[牵牽][头頭]|配合|[参參][与與]|[协協][助办辦]|[主承][办辦])/u
/** 由王芳牵头, 李红（协助）, 高磊等, Tom (lead): says what the name does, or that the list goes on. */
const ROLE = withFlags(
  'gi',
  pattern`^(?:由|(?:${ROLE_VERB}|[责責]任)人?[:：] ?)(?=..)`,
  pattern`(?<=..)(?:等人?)?(?:${ROLE_VERB}|[（(]${ROLE_VERB}[）)]|等人?| \((?:lead|support)\))$`,
)
/** 电话13800000000, ann@example.org: how to reach the name before it. */
const CONTACT =
  /^(?:(?:[联聯][系繫絡])?(?:[电電][话話]|方式)|[手分][机機]|tel|phone|ext)?[. ]*\d[\d -]{3,}$|^\S+@\S+$/iu
const MAX_NAME = 80

/** Splits at the separators outside brackets that pass a test of the words on either side. */
function split(
  text: string,
  separator: RegExp,
  test = (_left: string, _right: string): boolean => true,
): string[] {
  const masked = toSimplified(text).replace(BRACKETS, (inside) => '＊'.repeat(inside.length))
  const pieces: string[] = []
  let from = 0
  for (const { index, 0: sign } of masked.matchAll(separator)) {
    const next = index + sign.length
    if (index - from > MAX_NAME || !test(masked.slice(from, index), masked.slice(next, next + MAX_NAME)))
      continue
    pieces.push(text.slice(from, index))
    from = next
  }
  return [...pieces, text.slice(from)].map((piece) => piece.trim())
}

/** 王 芳, 办 公 室 and 王 芳 李 红 are padded to a column's width. */
const unpadded = (text: string): string =>
  text.replace(
    /(?<!\p{Script=Han})\p{Script=Han}(?:[^\S\n]{1,8}\p{Script=Han}(?!\p{Script=Han}))+/gu,
    (padded) => {
      const name = padded.replace(/\s/gu, '')
      return name.length % 2 === 0 && !BODY_SUFFIX.test(name) ? name.replace(/..(?=.)/gu, '$&、') : name
    },
  )

const areTwo = (left: string, right: string): boolean =>
  /\p{Script=Han}/u.test(right)
    ? WHOLE_NAME.test(left) || (PERSON.test(right) && !BODY_SUFFIX.test(right))
    : !isEnglishCompound(left, right)

/** The names in a value, each once. None if it names nobody (待定) or is no list of names. */
export function namesIn(text: string): string[] {
  if (isOpenAnswer(text)) return []
  const names = split(unpadded(text), SEPARATOR)
    .flatMap((piece) => split(piece, SLASH, (left, right) => !sharesNoun(left, right)))
    .flatMap((piece) => split(piece.replace(ROLE, ''), CONJUNCTION, areTwo))
    .filter((name, at) => name !== '' && !(at > 0 && CONTACT.test(name)) && !isOpenAnswer(name))
  return names.some(({ length }) => length > MAX_NAME) ? [] : [...new Set(names)]
}
