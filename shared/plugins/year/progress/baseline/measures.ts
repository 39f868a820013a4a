import { tailsIn, withoutLabelled } from '#shared/plan/fields/fields.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Dropped, MonthlyItem, Plan, Section } from '#shared/plan/plan.ts'
import { isTotalRow, statedPeopleIn } from '#shared/reading/reader/values.ts'
import { toSimplified } from '#shared/reading/reader/text.ts'
import type { TrackedMeasure } from '#shared/record/progress/baseline.ts'
import { themeFinder } from '../themes.ts'
import { linesInBudget } from './linesInBudget.ts'
import { blocksOf, type BaselineLine } from './lines.ts'
import { namingSentence } from './names.ts'
import { headingTitle, measureTitle, plainTitle, withoutTitleNumber } from './titles.ts'
import { STARTS_WITH_VERB } from './titleWords.ts'

/** `offset` is its place in its block. */
type Measure = Omit<TrackedMeasure, 'key' | 'removed'> & { offset: number }
type Piece = { line: BaselineLine; offset: number; text: string; rank: number }

const POINT = /^[一二三四五六七八九十]是/u
const NEXT_POINT = /(?<=[。；;]\s?)(?=[二三四五六七八九十]是|[（(]\d{1,2}[）)])/u
const WORK_COLUMN = /工作|任务|措施|内容|项目|事项|\b(?:action|task|item|activity|measure)/iu
const NO_WORK: ReadonlySet<Section['kind']> = new Set(['guiding', 'principles', 'closing', 'budget'])
const DUTIES = /分工|机构|领导小组|组织领导|成员|名单|职责$|roles|members/iu
const FRAME =
  /^(?:总之|综上|以上|让我们|在新的|在今后|新的一年)|特(?:制[定订]|拟[定订])|指导思想|为指导|总体(?:目标|要求|思路)|如下|以下.{0,8}(?:工作|计划)|^(?:19|20)?[\dx]{2}年|^(?:时间|来源|作者|发布时间)[:：]/u
const FRONT_MATTER = /^(?:附(?:[:：]|[件表]\d?[:：]?$)|(?:依据|目的|缘起|前言|宗旨|背景)$)/u
const BENEFICIARY = /^为.{2,12}(?=提供|搭建|办理)/u
const SIGNED = /^[\dx〇○零一二三四五六七八九]{4}年.{1,3}月(?:.{1,3}日)?$/u

/** 1 under a number, 2 under a bracketed one, 3 for 一是; 0 for plain prose. */
function rankOf(text: string, isNumbered: boolean): number {
  if (POINT.test(text)) return 3
  if (/^[（(]\d/u.test(text)) return 2
  return Number(isNumbered || withoutTitleNumber(text) !== text)
}

/** A piece's offset is a part of its key. */
function piecesOf(line: BaselineLine, next: BaselineLine | undefined): Piece[] {
  if (line.type === 'signature' || line.type === 'monthlyItem' || line.text === '') return []
  if (line.type === 'row') {
    const cells = line.cells.filter(({ heading }) => WORK_COLUMN.test(toSimplified(heading)))
    const text = cells.toSorted((a, b) => b.text.length - a.text.length)[0]?.text
    return text && !isTotalRow(text) ? [{ line, offset: 0, text, rank: 1 }] : []
  }
  if (line.type === 'heading') {
    const { section } = line
    const isEmpty =
      next === undefined || (next.type === 'heading' && (next.section?.level ?? 0) <= (section?.level ?? 0))
    return section?.block === line.block && isEmpty ? [{ line, offset: 0, text: line.text, rank: 1 }] : []
  }
  const rank = rankOf(line.text, line.isNumbered)
  let offset = 0
  return (rank > 1 ? line.text.split(NEXT_POINT) : [line.text]).map((text) => {
    offset += text.length
    return { line, offset: offset - text.length, text, rank }
  })
}

const bare = (text: string): string => toSimplified(text).replace(/[^\p{L}\p{N}]/gu, '')

/** A title may have lost words in its middle. */
const overlaps = (quote: string, title: string): boolean =>
  [bare(title).slice(0, 10), bare(title).slice(-10)].some((end) => bare(quote).includes(end))

/** Whether a frozen title is a sentence without its fields. */
export const isTitleOf = (title: string, sentence: string): boolean =>
  bare(withoutLabelled(sentence)) === bare(title)

/** Whether a tail has made an item of the sentence that names a measure. */
function hasBecomeItem(sentence: string, items: readonly MonthlyItem[]): boolean {
  const words = bare(withoutLabelled(sentence))
  return (
    tailsIn(sentence).some(({ isBracketed }) => isBracketed) &&
    items.some(({ title }) => title && words.includes(bare(title)))
  )
}

/** Whether these dropped words are a measure's. A goal that is only a part of its `sentence` leaves the work. */
function isDropped(
  { kind, quote }: Dropped,
  line: BaselineLine,
  sentence: string,
  title: string | null,
): boolean {
  const [words, own] = [bare(withoutLabelled(quote)), bare(withoutLabelled(sentence))]
  if (words === '') return false
  if (line.type === 'goal' || (line.type === 'row' && kind === 'item') || words.includes(own)) return true
  return (
    (kind !== 'goal' && own.includes(words)) ||
    (kind !== 'sentence' && title !== null && overlaps(quote, title))
  )
}

/** Every paragraph or point of the plan. Those that name work, and are not yet a goal or an item, are proposed as rows. */
export function measuresOf(plan: Plan, lines: readonly BaselineLine[]): Measure[] {
  const { lang, sections, goals, monthly, review } = plan
  const themeOf = themeFinder(sections)
  const inBudget = linesInBudget(plan, lines)
  const dropped = Map.groupBy(plan.dropped ?? [], ({ block }) => block)
  const pieces = lines.flatMap((line, index) => piecesOf(line, lines[index + 1]))
  const bySection = Map.groupBy(pieces, ({ line }) => line.section)
  const typed = Map.groupBy([...goals, ...monthly], ({ block }): BlockId | null => block)
  const hasOutline = sections.some(({ kind }) => kind === 'measures' || kind === 'other')
  const hasPoints = new Set(pieces.flatMap(({ line, rank }) => (rank === 1 ? [line.section] : [])))
  const reviewed = new Set(review)
  let signedIn: Section | undefined | null = null

  return pieces.map(({ line, offset, text, rank }, index): Measure => {
    const { block, section } = line
    const quote = withoutTitleNumber(text).trim()
    const next = pieces[index + 1]
    const siblings = bySection.get(section) ?? []
    if (SIGNED.test(quote)) signedIn = section
    // A lone paragraph explains its heading, which names the work.
    const named = section && siblings.length === 1 && rank === 0 ? headingTitle(section.heading) : null
    const own = measureTitle(quote)
    // A numbered point is a measure even if only the paragraph below it says what will be done.
    const isPoint = rank > 0 && section?.kind !== 'goals' && section !== undefined
    const below = next?.rank === 0 && next.line.section === section ? next.text : ''
    const title = named ?? own ?? (isPoint ? (measureTitle(below) ?? plainTitle(quote)) : null)

    const isInWork = themeOf(section?.block ?? null).theme.every(
      ({ kind, heading }) =>
        !NO_WORK.has(kind) &&
        !FRONT_MATTER.test(toSimplified(withoutTitleNumber(heading))) &&
        !(kind === 'organisation' && DUTIES.test(toSimplified(heading))),
    )
    const needsNumber = section
      ? section.kind === 'goals' || section.kind === 'schedule' || hasPoints.has(section)
      : lang === 'en'
    const isPreface = section === undefined && hasOutline
    const leadsIn =
      /[:：]$/u.test(quote) || (next !== undefined && next.line.section === section && next.rank > rank)
    const isFrame =
      isPreface ||
      FRONT_MATTER.test(toSimplified(quote)) ||
      (rank === 0 &&
        named === null &&
        (FRAME.test(toSimplified(quote.slice(0, 200))) || quote.length < (section ? 6 : 20)))
    // Among goals, 提高服务水平 is a slogan and 创建模范职工之家 is work.
    const deed = toSimplified(title ?? '').replace(BENEFICIARY, '')
    const isSlogan = section?.kind === 'goals' && lang !== 'en' && !STARTS_WITH_VERB.test(deed)
    const isTyped =
      line.type === 'row'
        ? line.cells.some(({ id }) =>
            typed.get(id)?.some((one) => 'task' in one || overlaps(one.quote, own ?? '')),
          )
        : own !== null && named === null && (typed.get(block) ?? []).some((one) => overlaps(one.quote, own))
    const untailed = withoutLabelled(quote)
    const isOnlyEntry =
      untailed !== quote && typed.get(block)?.some((one) => one.title && isTitleOf(one.title, quote))
    const items = typed.get(block)?.filter((one) => 'task' in one) ?? []
    const isItem =
      untailed !== quote &&
      hasBecomeItem(namingSentence(named ?? measureTitle(untailed) ?? title ?? '', quote), items)
    const isDismissed = blocksOf(line).some((id) =>
      dropped
        .get(id)
        ?.some((one) =>
          isDropped(one, line, namingSentence(title ?? '', quote), named === null ? own : null),
        ),
    )
    return {
      block,
      offset,
      section: section?.block ?? null,
      title: title ?? Array.from(quote).slice(0, 30).join(''),
      quote,
      owners: statedPeopleIn(quote).owners.slice(0, 1),
      proposed:
        title !== null &&
        isInWork &&
        !reviewed.has(block) &&
        !(needsNumber && rank === 0) &&
        !leadsIn &&
        !isFrame &&
        !isSlogan &&
        !isTyped &&
        !isOnlyEntry &&
        !isItem &&
        !isDismissed &&
        !inBudget.has(line) &&
        signedIn !== section,
    }
  })
}
