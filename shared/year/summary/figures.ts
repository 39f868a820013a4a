/** A figure is a link to `/plan/ID/progress#TARGET&figure=NAME&was=TEXT`. Stored summaries rely on these names. */
import type { Block } from '#shared/plan/block.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import type { Mark } from '#shared/plan/marks.ts'
import type { FigureLink } from '#shared/plan/summaryRef.ts'
import type { Report } from '#shared/record/progress/state.ts'
import { isFigureLink } from '#shared/text/mayLink.ts'

/** Unicode's annotation characters delimit a figure while a sentence is still a plain string. */
const ANNOTATION = /\uFFF9([^\uFFFA]*)\uFFFA([^\uFFFB]*)\uFFFB/u
const WAS = '&was='
const COUNTS = '\0'

export const stripAnnotations = (text: string): string => text.replace(/[\uFFF9-\uFFFB]/gu, '')
export const plainText = (text: string): string => text.replace(/\uFFF9[^\uFFFA]*\uFFFA|\uFFFB/gu, '')

/** Stands for a figure that still holds, however it is worded. */
export const ANY_WORDS = '*'

/** Stands for counts in whatever words they were drafted: 9家中的7家. */
export const anyWordsFor = (...counts: number[]): string => ['', ...counts].join(COUNTS)

const encode = (text: string): string => encodeURIComponent(text.replace(/\p{Surrogate}/gu, ''))

/** The progress page's fragment for one task or goal. */
export const targetOf = (kind: 'work' | 'goal', key: string): string => `${kind}=${encode(key)}`

export const figure = (target: string, name: string, text: string): string =>
  `\uFFF9${target}&figure=${encode(name)}\uFFFA${stripAnnotations(text)}\uFFFB`

const NUMBER = /\d+(?:[.,:]\d+)*([%％\p{Script=Han}]?)/gu

/** Makes figures of the numbers in a report's words. Each is named by its unit, so that it survives a rewording. */
export function withFigures(text: string, { id, work, adds, goal }: Report, prefix: string): string {
  const task = adds ? id : work
  const target = task ? targetOf('work', task) : targetOf('goal', goal ?? '')
  const seen = new Map<string, number>()
  return stripAnnotations(text).replace(NUMBER, (shown, unit: string) => {
    seen.set(unit, (seen.get(unit) ?? 0) + 1)
    return figure(target, `${id}.${prefix}${unit}${seen.get(unit)}`, shown)
  })
}

/** Links the numbers that a rewording keeps from `source`. */
export function withFiguresOf(text: string, source: string): string {
  const known = Map.groupBy(source.matchAll(new RegExp(ANNOTATION, 'gu')), (match) => match[2])
  return stripAnnotations(text).replace(NUMBER, (shown) => known.get(shown)?.shift()?.[0] ?? shown)
}

const hrefOf = (id: string, text: string): string => id + WAS + encode(text)

/** Turns annotated figures into link marks. */
export function linkFigures(annotated: string, plan: PlanId): { text: string; marks: Mark[] } {
  const parts = annotated.split(ANNOTATION)
  const marks: Mark[] = []
  let text = parts[0] ?? ''
  for (let at = 1; at < parts.length; at += 3) {
    const [fragment = '', shown = '', rest = ''] = parts.slice(at, at + 3)
    const href = hrefOf(`/plan/${plan}/progress#${fragment}`, shown)
    marks.push({ name: 'link', href, from: text.length, to: text.length + shown.length })
    text += shown + rest
  }
  return { text, marks }
}

function parseLink(href: string): { id: string; was: string } | null {
  const [id = '', was] = href.split(WAS)
  try {
    return was !== undefined && isFigureLink(href) ? { id, was: decodeURIComponent(was) } : null
  } catch {
    return null
  }
}

/** Each figure's text, by its link without `was`. */
export type Figures = ReadonlyMap<string, string>

export function figuresIn(blocks: readonly Pick<Block, 'marks'>[]): Figures {
  const links = blocks
    .flatMap(({ marks = [] }) => marks)
    .flatMap((mark) => (mark.name === 'link' ? (parseLink(mark.href) ?? []) : []))
  return new Map(links.map(({ id, was }) => [id, was]))
}

/** Typing at the end of a link extends it, so words may follow the figure. */
const states = (text: string, value: string): boolean =>
  text.startsWith(value) && !/^\.?\d/u.test(text.slice(value.length))

const firstNumber = (text: string): string | undefined => /\d+(?:\.\d+)?/u.exec(text)?.[0]

/**
 * Compares a link with a fresh draft's figures; null if it is up to date. `update` is null if the draft no longer has
 * the figure, so that the sentence needs rewriting. An unchanged figure may be reworded (二十家), but not renumbered.
 */
export function checkFigure(
  { href, text }: FigureLink,
  current: Figures,
): { update: FigureLink | null } | null {
  const link = parseLink(href)
  if (link === null) return null
  const value = current.get(link.id)
  if (value === undefined) return { update: null }
  if (value === ANY_WORDS) return null
  const counts = value.split(COUNTS).slice(1)
  const now = counts.length > 0 ? link.was.replace(/\d+/gu, () => counts.shift() ?? '') : value
  const isReworded = now === link.was && (firstNumber(text) ?? firstNumber(now)) === firstNumber(now)
  if (isReworded || states(text, now)) return null
  const rest = states(text, link.was) ? text.slice(link.was.length) : ''
  return { update: { href: hrefOf(link.id, now), text: now + rest } }
}
