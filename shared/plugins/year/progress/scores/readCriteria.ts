import type { Section } from '#shared/plan/plan.ts'
import type { BaselineLine } from '../baseline/lines.ts'
import { splitRuns } from '#shared/plan/lib/splitRuns.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import { parsePoints, scoredClauses, evenShare } from './points.ts'

type Candidate = { line: BaselineLine; text: string; group: string; points: number | null }

const POINTS = /分值|[标標][准準]分|[满滿]分|配分|基[本础礎]分|[权權]重|^分[数數]$|points|marks|weight/iu
const NOT_TEXT =
  /序|[编編][号號]|自[评評查]|得分|扣分|^考[评評]分?$|[备備][注註]|^no\.?$|^#$|score|remarks?/iu
const METHOD = /[办辦方]法|[细細][则則]|[评評计計]分|方式|[责責]任|[负負][责責]|[时時][间間]|method/iu
const GROUP = /[项項]目|[类類][别別]|一[级級]|方面|大[项項]|category|area|group/iu
const STANDARD = /[标標][准準]|考核|考[评評]|[条條]件|指[标標]|criteri|standard/iu
const TOTAL = /^\s*(?:[合总總小]\s*[计計分]|(?:sub)?total)/iu

const withoutPoints = (text: string): string => scoredClauses(text)[0]?.text ?? text

/** The criteria in a run of table rows. A merged or empty cell of the group's column continues the group above. */
function tableRows(lines: readonly BaselineLine[]): Candidate[] {
  const rows: Candidate[] = []
  const headings = [
    ...new Set(
      lines.flatMap((line) => (line.type === 'row' ? line.cells.map(({ heading }) => heading) : [])),
    ),
  ]
  const pointsColumn = headings.findLast((heading) => POINTS.test(heading))
  const texts = headings.filter((heading) => !POINTS.test(heading) && !NOT_TEXT.test(heading))
  const content = texts.filter((heading) => !METHOD.test(heading))
  const groupColumn = content.length > 1 ? content.find((heading) => GROUP.test(heading)) : undefined
  const textColumns = (content.length > 0 ? content : texts).filter((heading) => heading !== groupColumn)
  const isSheet = pointsColumn !== undefined || texts.some((heading) => STANDARD.test(heading))
  let group = lines[0]?.section?.heading ?? ''
  for (const line of lines) {
    if (line.type !== 'row' || TOTAL.test(line.text)) continue
    const cell = (column?: string) => line.cells.find(({ heading }) => heading === column)?.text
    const [first, ...others] = line.cells
    if (headings.length > 1 && first?.heading === headings[0] && others.every(({ text }) => text === '')) {
      group = first?.text || group
      continue
    }
    group = cell(groupColumn) || group
    const text = textColumns.map(cell).filter(Boolean).join(' ')
    const points = parsePoints(cell(pointsColumn) ?? '') ?? scoredClauses(text)[0]?.points ?? null
    const above = rows.at(-1)
    // A cell of points that is merged down makes one criterion of its rows.
    if (above && pointsColumn !== undefined && cell(pointsColumn) === undefined) above.text += `\n${text}`
    else if (text !== '' && (isSheet || points !== null))
      rows.push({ line, text: withoutPoints(text), group: withoutPoints(group), points })
  }
  return rows
}

/** Headings under which a scheme without points lists its criteria, the surest first. */
const CRITERIA_HEADINGS = [
  /^[^，,]*(?:(?:[标標][准準]|[条條]件|[细細][则則]|指[标標])(?:$|[和及与與、（(：:])|criteria|standards|requirements)/iu,
  /^[^，,]*(?:(?:[内內]容|任[务務])(?:$|[和及与與、（(：:])|content|tasks)/iu,
]
const PROCEDURE =
  /步[骤驟]|程序|[阶階]段|安排|[领領][导導]小[组組]|申[报報]|表彰|[奖獎][励勵]|附[则則]|steps|procedure/iu
const NUMBER =
  /^\s*(?:[（(][\d一二三四五六七八九十]+[）)]|[\d一二三四五六七八九十]+[、.．）)](?!\d)|[①-⑳]|\d+(?:\.\d+)+\s)\s*/u
/** 考评实行百分制，满分100分. */
const FULL_MARKS = /百分制|(?:[满滿总總]分|total)\D{0,4}100/iu
const MIN_MEASURES = 3
const MAX_LABEL_LENGTH = 48

/** A line with the headings and numbered lead-ins that it is under, outermost first. */
type Node = { line: BaselineLine; text: string; style: string; parents: Node[]; children: Node[] }

const styleOf = (text: string): string =>
  (NUMBER.exec(text)?.[0] ?? '')
    .trim()
    .replace(/\d+/gu, '1')
    .replace(/[一二三四五六七八九十]+/u, '一')
    .replace(/[①-⑳]/u, '①')
    .normalize('NFKC')
    .replace('、', '.')

const isHeading = ({ line }: Node): boolean => line.type === 'heading'
const levelOf = ({ line }: Node): number => line.section?.level ?? 0

/** Headings nest by level, and numbered lines under a line that is numbered in another style. */
function outline(lines: readonly BaselineLine[]): Node[] {
  let open: Node[] = []
  return lines.flatMap((line) => {
    if (line.text === '' || (line.type === 'heading' && line.section?.block !== line.block)) return []
    const isText = line.type !== 'heading' && line.type !== 'row'
    const text = line.type === 'heading' ? (line.section?.heading ?? '') : line.text
    const node: Node = { line, text, style: isText ? styleOf(text) : '', parents: [], children: [] }
    const end = open.findIndex((parent) =>
      isHeading(node)
        ? !isHeading(parent) || levelOf(parent) >= levelOf(node)
        : !isHeading(parent) && (node.style === '' || parent.style === node.style),
    )
    node.parents = end < 0 ? open : open.slice(0, end)
    node.parents.at(-1)?.children.push(node)
    open = isHeading(node) || node.style !== '' ? [...node.parents, node] : node.parents
    return node
  })
}

/** A long lead-in is named by its first sentence. */
const labelOf = (node: Node | undefined): string =>
  Array.from(withoutPoints(node?.text ?? '').split(/[。：:]/u)[0] ?? '')
    .slice(0, MAX_LABEL_LENGTH)
    .join('')

const candidate = (node: Node, text: string, points: number | null): Candidate => ({
  line: node.line,
  text: text.replace(NUMBER, ''),
  group: labelOf(node.parents.at(-1)),
  points,
})

/** The lines under a node that ask for something: numbered ones if there are any, and never a mere lead-in. */
function leavesOf(node: Node): Node[] {
  const children = node.children.filter(({ line }) => line.type !== 'row' && line.type !== 'signature')
  const listed = children.filter((child) => isHeading(child) || child.style !== '')
  const chosen = listed.length > 0 ? listed : children.filter(({ text }) => !/[：:]$/u.test(text))
  return chosen.flatMap((child) => (child.children.length > 0 ? leavesOf(child) : child))
}

const statesPoints = ({ line, text }: Node): boolean =>
  line.type !== 'row' && !TOTAL.test(text) && !FULL_MARKS.test(text) && scoredClauses(text).length > 0

const hasScoredBelow = ({ children }: Node): boolean =>
  children.some((child) => child.line.type === 'row' || statesPoints(child) || hasScoredBelow(child))

/** The points of a line are a subtotal if lines under it have their own. Else those lines share them. */
function statedRows(node: Node): Candidate[] {
  if (!statesPoints(node) || hasScoredBelow(node)) return []
  const clauses = scoredClauses(node.text)
  const [first, ...rest] = clauses
  const leaves = leavesOf(node)
  if (first && rest.length === 0 && leaves.length > 1)
    return leaves.map((leaf, index) =>
      candidate(leaf, leaf.text, evenShare(first.points, leaves.length, index)),
    )
  // 组织建设（30分）：按期换届（10分）；台账齐全（20分）
  const isSubtotal = rest.length > 1 && /^[：:]/u.test(rest[0]?.text ?? '')
  if (first && isSubtotal && first.points === sum(rest.map(({ points }) => points)))
    return rest.map(({ text, points }) => ({
      ...candidate(node, text.replace(/^[：:]\s*/u, ''), points),
      group: first.text,
    }))
  const detail = leaves[0] ? `\n${leaves[0].text}` : ''
  return clauses.map(({ text, points }) => candidate(node, text + detail, points))
}

const rowsOfTables = (lines: readonly BaselineLine[]): Candidate[] =>
  splitRuns(lines, (next, last) => next.type === 'row' && last.type === 'row').flatMap(tableRows)

const under = (headings: Node[]): Candidate[] =>
  [...new Set(headings.flatMap(leavesOf))].map((leaf) => candidate(leaf, leaf.text, null))

const isAboutWork = ({ kind, heading }: Section): boolean =>
  (kind === 'measures' || kind === 'other') && !PROCEDURE.test(heading)

/** In the order of the text. `fewest` is how many rows plain measures must give to stand in for criteria. */
export function readCriteria(lines: readonly BaselineLine[], fewest: number): Candidate[] {
  const nodes = outline(lines)
  const tabled = rowsOfTables(lines)
  const stated = [...nodes.flatMap(statedRows), ...tabled.filter(({ points }) => points !== null)]
  const order = new Map(lines.map((line, index) => [line, index]))
  // One mention of points, such as a bonus, does not make the sheet.
  if (stated.length > 1) return stated.toSorted((a, b) => (order.get(a.line) ?? 0) - (order.get(b.line) ?? 0))
  if (tabled.length > 0) return tabled
  const headings = nodes.filter(isHeading)
  const top = headings.filter(({ parents }) => parents.length === 0)
  for (const pattern of CRITERIA_HEADINGS)
    for (const level of [top, headings]) {
      const rows = under(level.filter(({ text }) => pattern.test(text)))
      if (rows.length > 1) return rows
    }
  const measures = under(top.filter(({ line }) => line.section && isAboutWork(line.section)))
  return measures.length >= Math.max(MIN_MEASURES, fewest) ? measures : stated
}
