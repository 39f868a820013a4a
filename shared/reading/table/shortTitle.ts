/** A row's title without the words that its other columns repeat. */
import type { Front } from '#shared/plan/blocks/block.ts'
import { ceilingOf, type Plan } from '#shared/plan/plan.ts'
import { givenName } from '#shared/plan/decisions/owners.ts'
import { ANNEX_UPGRADES } from '#shared/upgrade/annex/steps.ts'
import { upgrade } from '#shared/upgrade/step.ts'
import { EVENT_VERBS, PHRASES } from '../reader/entries.ts'
import { pricesIn } from '../reader/sums.ts'
import { BUDGET_WORD, NAMES_BUDGET, ROLES, TOTAL } from '../reader/values.ts'
import { pattern, toSimplified, withFlags } from '../reader/text.ts'
import { namedMembers } from './namedMembers.ts'
import type { TitledRow } from './table.ts'

/** Noncharacters that stand for each character of a column's value, so that the same patterns serve every row. */
const MASK = { name: '\ufdd0', onlySum: '\ufdd1', oneSum: '\ufdd2', deadline: '\ufdd3', time: '\ufdd4' }

const NAME = pattern`${MASK.name}+`
const NAMES = pattern`${NAME}(?:(?:[、和及与/]| and | & )${NAME})*`
const TIME = pattern`[${MASK.deadline}${MASK.time}]+`
const LEADS = pattern`(?:具体|全面|共同)?(?:负责|牵头|承办|主办)`
/** Words that say only who is responsible. */
const OWNER_PHRASE = pattern`
  由?${NAMES}(?:${LEADS}(?:组织|落实|实施)?|组织|协助|配合|协办)|(?:负责|责任|牵头)人[为是]?${NAMES}|
  (?:led|run|organi[sz]ed) by ${NAMES}|${NAMES} (?:is|are) (?:responsible|in charge)|${ROLES}: ${NAMES}`
/** Words that say only what it costs. */
const SUM_PHRASE = pattern`
  (?:所需|预计|计划|活动|with a |at a )?(?:${TOTAL}${BUDGET_WORD}?|${NAMES_BUDGET}(?:[为需]|[共预]计?)?|costing )
  [${MASK.onlySum}${MASK.oneSum}]+`
/** One of several sums belongs to the words beside it. */
const BARE_VALUE = pattern`${NAMES}|${MASK.onlySum}+`
const VALUE = pattern`${[OWNER_PHRASE, SUM_PHRASE, BARE_VALUE]}`
/** The comma of 14,500 ends no clause. */
const BREAK = pattern`\s*(?:[，；;|｜\t]|(?<!\d),|,(?= )|——| [-–—] )\s*`
const SUBJECT = pattern`^由?${NAMES}(?:, ${NAMES})*`

/** What can go without harm to the words that stay. */
const REPEATS = [
  pattern`${BREAK}${VALUE}$`,
  // In "Rents (Ann) and keys (Tom)", each bracket belongs to its own words.
  pattern`
    \s?[（(\[](?<![)）\]] ?(?:[，,、；;和及]|and ).*)
    ${[VALUE, TIME]}(?:(?:[，,；;] ?| )${[VALUE, TIME]})*[）)\]]$`,
  pattern`${BREAK}${OWNER_PHRASE}(?=[，,；;])| ?[（(]${OWNER_PHRASE}[）)](?=[，,；;])`,
  pattern`(?<=\p{Script=Han}) +${[OWNER_PHRASE, SUM_PHRASE]}$| (?=with a |at a )${SUM_PHRASE}$`,
  // These would leave half a clause of a longer title: 举办运动会，奖品：3000元.
  pattern`(?=[:：])(?<=^[^，,；;:：]+)[:：] ?${BARE_VALUE}$`,
  pattern`(?= )(?<=^[^，,；;:：\s]*\p{Script=Han})(?: +${BARE_VALUE})+$`,
  pattern`由(?<=^[^，,；;:：]+由)(?<!(?:[并且均都将要应须需交改]|具体|统一|全部)由)${NAMES}${LEADS}$`,
  pattern`[，,][于在]?${TIME}(?:完成)?$|,? by ${TIME}$`,
  // A shorter rest says too little: 完成.
  pattern`^(?:By ${TIME}, |[在于]?${MASK.deadline}+(?![${MASK.deadline}的后夕])，?)(?=[^，]{3})`,
  pattern`${SUBJECT}${LEADS}(?:[，,]|(?![人者方任地并和与及、，,]|制(?![作定订])|单位|部门|${EVENT_VERBS}?[的了过]))`,
  pattern`${SUBJECT}(?:[:：] ?|(?=${EVENT_VERBS}[^的，,]{2,}(?:[，,]|$)))`,
  pattern`${SUBJECT} (?:will|to|(?:is|are) (?:responsible for|in charge of)) (?!(?:not|never|also|then|be)\b)`,
  pattern`${SUBJECT} (?:lead|run|organi[sz]e)s? (?=(?:the|an?|our) (?!.*(?:,| and )))`,
].map((repeat) => withFlags('i', repeat))

/** In a jotted line, a full stop or a slash parts the words too. */
const LINE_BREAK = pattern`(?:${BREAK}|。|\. +| [/>] | {2})`
/** The names are all in one place. In 布置 王芳 采购 李明, each belongs to its own words. */
const ALL_NAMES = pattern`(?=${MASK.name})(?<!${MASK.name}.*)${NAMES}(?:(?:[，,] ?| )@?${NAMES})*(?!.*${MASK.name})`
const LINE_VALUE = pattern`(?:@?${ALL_NAMES}|${MASK.onlySum}+)`
const LINE_VALUES = pattern`${LINE_VALUE}(?: +${LINE_VALUE})?`
/** Between Chinese words a space parts too, but the 3000 of 举办棋赛，奖品 3000 is only what the prizes cost. */
const SPACE = pattern`
  (?= )(?:(?<=[\p{Script=Han}\d)）”》${MASK.onlySum}]) +(?=@|${MASK.name})|(?<=^[^，,；;:：]*[\p{Script=Han})）”》]) +)`

/** What can also go from a line that is one row: its owners and its sum, wherever they stand apart. */
const LINE_REPEATS = [
  ...REPEATS,
  pattern`${[LINE_BREAK, SPACE]}${LINE_VALUES}(?=$|${LINE_BREAK}| [\p{Script=Han}（(])`,
  pattern`${LINE_BREAK}${VALUE}$`,
  pattern`^@?${ALL_NAMES}(?:${LINE_BREAK}| (?=\p{Script=Han}))`,
]

/** Without the names, these words would lack their subject, or say that somebody else leads. */
const NEEDS_NAMES = /负责(?!人)|牵头|\b(?:will|responsible|he|she|they|his|her|their)\b/iu
const MIN_LENGTH = 2
/** Each cut searches the title again, so an endless one stays whole. */
const MAX_LENGTH = 500

/** The words of the one figure that is a line's whole cost. A rate and its count say more than the column does. */
function priceOf({ cells: { title }, cost }: TitledRow): string | undefined {
  const [price, other] = pricesIn(title).filter(
    ({ amount, isWorked }) => cost && !isWorked && !amount.per && ceilingOf(amount) === ceilingOf(cost),
  )
  return price && !other ? title.slice(price.start, price.end) : undefined
}

/** Each value that a column shows as the title has it, with its mask. A correction makes the two differ. */
function valuesOf(row: TitledRow): [value: string, mask: string][] {
  const { entry, cells, cost, leftOut, isLine } = row
  const { words = {}, fixed } = entry
  const { budget, due } = words
  const values: [string, string][] = []
  const sums = budget && !fixed.includes('amount') ? PHRASES.budget(cells.title).length : 0
  // The notes give a sum that is left out.
  if (budget && sums === 1 && (cost ?? leftOut)) values.push([budget, MASK.onlySum])
  const price = isLine && priceOf(row)
  if (price) values.push([price, MASK.onlySum])
  if (budget && sums > 1 && cost) values.push([budget, MASK.oneSum])
  const isTimeFixed = ['months', 'part', 'deadline'].some((field) => fixed.includes(field))
  // In a title with two dates, each belongs to its own words.
  if (due && !isTimeFixed && cells.time.includes(due) && PHRASES.due(cells.title).length === 1)
    values.push([due, due.endsWith('前') ? MASK.deadline : MASK.time])
  return values
}

function withoutValues(
  title: string,
  values: readonly [value: string, mask: string][],
  repeats: readonly RegExp[],
): string {
  const masked = toSimplified(
    values.reduce((text, [value, mask]) => text.replaceAll(value, mask.repeat(value.length)), title),
  )
  if (!Object.values(MASK).some((mask) => masked.includes(mask))) return title
  for (const repeat of repeats) {
    const match = repeat.exec(masked)
    const rest = match ? title.slice(0, match.index) + title.slice(match.index + match[0].length) : ''
    if (rest.length >= MIN_LENGTH) return withoutValues(rest, values, repeats)
  }
  return title
}

/**
 * "Open 2 lounges by June 30, led by Zhou" becomes "Open 2 lounges". Each clause that stays is unchanged, so an import
 * or a review still finds it in its sentence.
 */
export function shortTitle(row: TitledRow): string {
  const { title } = row.cells
  if (title.length > MAX_LENGTH) return title
  const values = valuesOf(row)
  const repeats = row.isLine ? LINE_REPEATS : REPEATS
  const { owners } = row.entry
  // A line may call its owner by a short name: 老左.
  const called = row.isLine ? namedMembers(title, { people: owners }) : []
  const names = owners.flatMap(
    (owner) =>
      called.find(({ name }) => name === owner)?.words ??
      [owner, givenName(owner)].find((name) => name !== '' && title.includes(name)) ??
      [],
  )
  // 李明 must not mask a part of 李明华.
  const masks = names
    .toSorted((a, b) => b.length - a.length)
    .map((name): [string, string] => [name, MASK.name])
  const rest = withoutValues(title, [...values, ...masks], repeats)
  const stays = (name: string): boolean => rest.split(name).length === title.split(name).length
  // Of several owners, the title may say who does what.
  const isClean = names.every(stays) || !(names.some(stays) || NEEDS_NAMES.test(toSimplified(rest)))
  return isClean ? rest : withoutValues(title, values, repeats)
}

/** A row's title in this plan's compact annex. */
export const compactTitle = (row: TitledRow, front: Pick<Front, 'annexVersion'>): string =>
  upgrade(ANNEX_UPGRADES, { row, front, title: shortTitle(row) }).title

/** The start of a title up to its first break, which no cut reaches into. */
export const firstClause = (title: string): string =>
  title.split(/[，,；;。]|\. | [-–—/>] |(?<=\p{Script=Han}) /u)[0] ?? ''

/** A title may start in the middle of its sentence. A name such as iPad keeps its spelling. */
export const capitalised = (title: string, lang: Plan['lang']): string =>
  lang === 'en' ? title.replace(/^[a-z](?![a-z]*[A-Z])/u, (letter) => letter.toUpperCase()) : title
