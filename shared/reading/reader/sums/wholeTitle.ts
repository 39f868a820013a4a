/** The words before a sum are a fragment if the sum is their object. The cost is then shown with a whole phrase. */
import type { Sum } from '#shared/plan/plan.ts'
import { SPENDS } from '../phrases/spending.ts'
import { sentencesIn } from '../text/clauses.ts'
import { toSimplified } from '../text/toSimplified.ts'

/** We need, the club will give, we have put aside: a subject and its verb, without an object. */
const BARE_VERB =
  /(?:^(?:we|I)\S{0,3}(?: have| are| [a-z]+ to)?|\b(?:will|shall|should))(?: also)?(?: [a-z]+(?: aside)?)?$/iu
/** Insurance comes to, a coach for up to. */
const PREPOSITION = /(?:,? (?:(?:will )?(?:come|amount|run)s? to|for|up to|around|roughly)){1,2}$/u
const AUXILIARY = /(?:计划|打算|预计|[拟将要])$/u
/** On prizes, 用于慰问, 买书. It ends before the next figure's clause. */
const PURPOSE =
  /^(?: (?:aside )?(?:for|on|towards|to) |(?:左右|以[内內])?[，,]?用[于於来來]|(?=\p{Script=Han})(?!左右|以))([^（(]+)/u
const NEXT_SUM = /(?:[，,]| and )[^，,]*[\d\p{Sc}].*/u
const MAX_PURPOSE = 80

/** `text` is the sum's block. */
export function wholeTitle({ title, start, quote }: Sum, text: string): string {
  const at = text.lastIndexOf(title, start - title.length)
  const link = text.slice(at + title.length, start)
  // A colon or a dash sets a name apart from its sum.
  if (at < 0 || at >= start || !text.startsWith(quote, start) || /[^\p{L} ]/u.test(link)) return title
  const rest = text.slice(start + quote.length, start + quote.length + MAX_PURPOSE)
  const purpose = PURPOSE.exec(rest.slice(0, sentencesIn(rest)[0]?.end))?.[1]
    ?.replace(NEXT_SUM, '')
    .trim()
  if (!/\p{Script=Han}/u.test(title)) {
    const name = title.replace(PREPOSITION, '')
    return ((BARE_VERB.test(name) || name.search(SPENDS) === 0) && purpose) || name
  }
  // The link took the 约 of 大约.
  if (/.大$/u.test(title) && /^[约約]/u.test(link + quote)) return title.slice(0, -1)
  const verb = toSimplified(title).search(SPENDS)
  if (verb < 0) return title
  const auxiliary = toSimplified(title.slice(0, verb)).search(AUXILIARY)
  return purpose || (auxiliary > 1 ? title.slice(0, auxiliary) : title)
}
