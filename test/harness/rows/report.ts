/** Counts of cases, and a failing case as a story. */
import { linesIn } from '../operations.ts'
import type { Case } from './cases.ts'
import { COUNTED, kindsOf } from './judge.ts'
import type { Edit, Version } from './member.ts'

const COLUMNS = ['cases', 'edits', 'miswritten', 'clashing', ...COUNTED] as const
type Counts = Record<(typeof COLUMNS)[number], number>

const noCounts = (): Counts => ({
  cases: 0,
  edits: 0,
  miswritten: 0,
  clashing: 0,
  wrong: 0,
  stale: 0,
  askedTotal: 0,
  numbers: 0,
  needless: 0,
  lossy: 0,
  hidden: 0,
  joined: 0,
  stuck: 0,
})

/** A case counts once for each kind of fault that it has. */
export class Tally {
  readonly all = noCounts()
  private readonly layouts = new Map<string, Counts>()

  add({ layout, members, miswritten, steps, faults }: Case): void {
    const own = this.layouts.get(layout) ?? noCounts()
    this.layouts.set(layout, own)
    for (const counts of [own, this.all]) {
      counts.cases++
      counts.edits += members.flatMap(({ edits }) => edits).length
      counts.miswritten += miswritten
      counts.clashing += Number(steps.some(({ clashes }) => clashes > 0))
      for (const kind of new Set(faults.flatMap(kindsOf))) counts[kind]++
    }
  }

  toString(): string {
    const line = (name: string, cells: readonly (string | number)[]): string =>
      name.padEnd(11) +
      cells.map((cell, at) => String(cell).padStart((COLUMNS[at]?.length ?? 0) + 2)).join('')
    const rows = [...this.layouts, ['all', this.all] as const]
    return [
      line('', COLUMNS),
      ...rows.map(([name, counts]) =>
        line(
          name,
          COLUMNS.map((column) => counts[column]),
        ),
      ),
    ].join('\n')
  }
}

function describeEdit({ type, id, typed, ...rest }: Edit): string {
  const details = Object.entries(rest).filter(([key]) => key !== 'value' && key !== 'word')
  const typing = typed ? [`(typed “${typed.old}” → “${typed.words}”)`] : []
  return [type, id, ...details.map(([key, value]) => `${key}=${value}`), ...typing].join(' ')
}

const indented = (lines: readonly string[]): string[] =>
  lines.map((line) => `    ${line.replaceAll('\n', '¶')}`)

/** A long plan is told by the lines that differ in some version, and their neighbours. */
const SHORT_PLAN = 12

export function storyOf({ mode, layout, seed, base, members, steps, faults }: Case): string {
  const versions = [
    base,
    ...members,
    ...steps.flatMap(({ result, mine }) => (mine ? [result, mine] : result)),
  ]
  const texts = versions.map(({ text }) => linesIn(text))
  const isShared = (line: string | undefined, lines: readonly string[], at: number): boolean =>
    line === undefined ||
    texts.every((other) => other.some((one, index) => one === line && other[index - 1] === lines[at - 1]))
  const show = ({ text }: Pick<Version, 'text'>): string[] => {
    const lines = linesIn(text)
    const shown = lines.filter(
      (line, at) =>
        lines.length <= SHORT_PLAN || !isShared(line, lines, at) || !isShared(lines[at + 1], lines, at + 1),
    )
    const { decisions } = text.front
    return indented([
      ...shown,
      ...(decisions ? [`decisions: ${JSON.stringify(Object.values(decisions))}`] : []),
    ])
  }
  const roles = ['theirs', mode === 'late' ? 'suggested' : 'ours', 'ours, second']
  return [
    ...faults.map((fault) => `${kindsOf(fault).join(', ')}: ${fault.detail}`),
    '  base:',
    ...show(base),
    ...members.flatMap((member, at) =>
      member.edits.length === 0
        ? []
        : [`  ${roles[at]}: ${member.edits.map(describeEdit).join('; ')}`, ...show(member)],
    ),
    ...steps.flatMap(({ result, questions, cards, mine }) => [
      '  result:',
      ...show(result),
      ...questions.map((question) => `  asks: ${question.replaceAll('\n', '¶')}`),
      ...cards.map((card) => `  open card: ${card.replaceAll('\n', '¶')}`),
      ...(mine ? ['  after Use mine:', ...show(mine)] : []),
    ]),
    `  replay: node test/harness/rows/main.ts --mode ${mode} --layout ${layout} --seed ${seed} --cases 1`,
  ].join('\n')
}
