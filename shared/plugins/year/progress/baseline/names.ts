/**
 * A row is named by whole sentences of the plan, because its name is what a tick confirms and what a
 * summary prints. The short titles of titles.ts decide which rows there are.
 */
import { fieldsIn, isOwnField, withoutLabelled } from '#shared/plan/fields/fields.ts'
import { pattern, toSimplified, withFlags, words } from '#shared/reading/reader/text.ts'
import type { Baseline, TrackedGoal, TrackedItem, TrackedMeasure } from '#shared/record/progress/baseline.ts'
import { formatFigure } from '../format.ts'
import { headingTitle, masked, strip, withoutTitleNumber } from './titles.ts'

/** 我会将, 工会要, 力争: words that only say that the work is still to come. */
const INTENTION = pattern`
  ^(?:(?:[上下]半年|今年|本学期)[，,]?)?(?:${words`我们 我[会校厂司局院] (?:学校|校|公司|街道)?工会`}还?(?:将要?|要(?!求)|拟(?![定订])))?
  (?:[还又]?要(?![求点素闻])|力争(?!上游)|争取(?=[建完实新]))?(?<=[将要拟争取])`
const ENGLISH_INTENTION =
  /^(?:we|the (?:committee|union|branch)) (?:will|shall|plans? to|aims? to) (?:also )?(\S)/iu

/** Who is to do it and for how much are no part of what was done, and have fields of their own. */
const ASSIGNMENT = words`
  (?:负责|责任|牵头|承办)(?:人|部门|单位)?[:：][^，,；;。()（）]{1,20}
  由?[^，,；;。()（）]{2,8}(?:负责|牵头)
  (?:经费|预算|费用){1,2}[:：约]?\s?[\d.,]+万?元`
const ASSIGNMENTS = withFlags(
  'g',
  pattern`\s?[（(](?:${ASSIGNMENT}[，,；;]?)+[）)]|[，,；;。](?=由|负责|责任|牵头|承办|经费|预算|费用)${ASSIGNMENT}(?=[，,；;。]|$)`,
)
const SENTENCE_END =
  /[。！？!?](?![^（(]{0,60}[）)])|(?<!\b(?:Mr|Mrs|Ms|Dr|Prof|No|e\.g|i\.e))\.(?=\s+[A-Z])/gu

function nameOf(text: string): string {
  const line = text.replace(/(?<=\p{Script=Han})\n+|\n+(?=\p{Script=Han})/gu, '').replace(/\s+/gu, ' ')
  const name = strip(strip(withoutTitleNumber(line).trim(), ASSIGNMENTS), INTENTION)
    .replace(ENGLISH_INTENTION, (_, first: string) => first.toUpperCase())
    .replace(/^[\s,，、:：]+|[\s,，、:：;；。.]+$/gu, '')
  // Text from the web has half-width marks.
  const marks: Record<string, string> = { ',': '，', ';': '；', ':': '：' }
  const isChinese = /\p{Script=Han}/u.test(name)
  return (
    (isChinese ? name.replace(/(?<=\D)[,;:]|[,;:](?=\D)/gu, (mark) => marks[mark] ?? mark) : name) || text
  )
}

function sentencesOf(text: string): string[] {
  const ends = [...masked(text).matchAll(SENTENCE_END)].map(({ index }) => index + 1)
  return [0, ...ends].map((from, index) => text.slice(from, ends[index]))
}

const bare = (text: string): string => toSimplified(text).replace(/[^\p{L}\p{N}]/gu, '')

/** A point's first sentence, unless its short title is from another one. */
export function namingSentence(title: string, quote: string): string {
  const sentences = sentencesOf(quote)
  const find = (part: string): string | undefined => sentences.find((one) => bare(one).includes(part))
  return find(bare(title)) ?? find(bare(title).slice(-6)) ?? sentences[0] ?? quote
}

const measureName = ({ title, quote }: Pick<TrackedMeasure, 'title' | 'quote'>, heading: string): string =>
  nameOf(title === headingTitle(heading) ? heading : namingSentence(title, quote))

/** A few words from prose need their heading: 校园歌手比赛：正式推出. */
function itemName({ title, source }: TrackedItem, task: string, heading: string): string {
  const context = source === 'prose' ? headingTitle(heading) : null
  if (title === context) return nameOf(heading)
  const needsHeading = context !== null && title?.startsWith(`${context}：`) && !task.includes(context)
  return needsHeading ? `${nameOf(heading)}：${nameOf(task)}` : nameOf(task)
}

/** Prose that is an item only because it was given a field of its own. It keeps the name that it had as a measure. */
const wasMeasure = ({ source, quote }: TrackedItem, points: readonly TrackedMeasure[]): boolean =>
  source === 'prose' &&
  points.some((point) => {
    const sentence = namingSentence(quote, point.quote)
    return (
      bare(sentence).includes(bare(quote)) && fieldsIn(sentence).some((field) => isOwnField(sentence, field))
    )
  })

const FIGURE = /\d|[一二两三四五六七八九十百][家个名次场户间项件所期人支份]/u

/** Goals that were read from one clause: 建成一间母婴室和一间阅览室 gives 建成一间母婴室 and 建成一间阅览室. */
function goalName(goal: TrackedGoal, clause: readonly TrackedGoal[], lang: Baseline['lang']): string {
  const owners = goal.words?.owners ? fieldsIn(goal.quote).filter((field) => field.name === 'owners') : []
  const name = nameOf(withoutLabelled(goal.quote, owners))
  if (clause.length < 2) return name
  const index = clause.indexOf(goal)
  const parts = name.split(/以及|[和及与與、]|,? and /u)
  const figures = parts.map((part) => toSimplified(part).search(FIGURE))
  if (parts.length === clause.length && !figures.includes(-1))
    return (figures[index] === 0 ? name.slice(0, figures[0]) : '') + parts[index]
  const targets = clause.map(({ value, unit }) => (value === null ? '' : formatFigure(value, unit, lang)))
  const labels = [targets, clause.map(({ metric }) => metric)].find((all) => new Set(all).size === all.length)
  const label = labels?.[index] || index + 1
  return lang === 'en' ? `${name} (${label})` : `${name}（${label}）`
}

const clauseOf = ({ block, quote, removed }: TrackedGoal): string => `${block} ${removed} ${quote}`

/** `taskOf` gives an item's words without its fields. */
export function withWholeNames(baseline: Baseline, taskOf: (item: TrackedItem) => string): Baseline {
  const { sections, items, measures, goals, lang } = baseline
  const headings = new Map<string | null, string>(sections.map(({ block, heading }) => [block, heading]))
  const clauses = Map.groupBy(goals, clauseOf)
  const points = Map.groupBy(measures, ({ block }) => block)
  const nameOfItem = (item: TrackedItem): string => {
    const heading = headings.get(item.section) ?? ''
    const own = points.get(item.block) ?? []
    if (!wasMeasure(item, own)) return itemName(item, taskOf(item), heading)
    const isLone = own.some(({ title }) => title === headingTitle(heading))
    return nameOf(isLone ? heading : taskOf(item))
  }
  return {
    ...baseline,
    items: items.map((one) => ({
      ...one,
      title: nameOfItem(one),
    })),
    measures: measures.map((one) => ({ ...one, title: measureName(one, headings.get(one.section) ?? '') })),
    goals: goals.map((one) => ({ ...one, title: goalName(one, clauses.get(clauseOf(one)) ?? [], lang) })),
  }
}
