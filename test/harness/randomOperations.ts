/** Seeded plans, and operations on them as the screen makes them and as a program sends them. */
import { figureIn, sumOperation } from '../../client/features/answers/sums.ts'
import type { TypedPlanState } from '../../client/editor/readings/typedPlan.ts'
import { textOffsets } from '#shared/reading/reader/lines.ts'
import { formatMonths } from '#shared/reading/render/notes.ts'
import { type AnyRow, taskAndCostRows } from '#shared/writing/change/rowValues.ts'
import { sectionSums } from '#shared/writing/costs/sectionSums.ts'
import { sumsOfPlan } from '#shared/writing/costs/sums.ts'
import type { ChangedWords } from '#shared/writing/fields/rewrite.ts'
import type { Operation, RowRef, SumRef } from '#shared/writing/operations.ts'
import type { OperationRequest } from '#shared/writing/requests/operationSchema.ts'
import { testId } from './ids.ts'
import type { Writer as Random } from './merge/words.ts'
import { tableOf } from './operations.ts'
const CHINESE = {
  start: `# 2027年工会工作计划
## 一、工作目标
1、建成书屋2个，建成驿站3个（负责人：王芳）。
2、发展会员40名。培训骨干25名，经费2000元。
## 二、主要措施
3月举办棋赛，李红布置场地。每月走访职工一次，并举办讲座。

7月举办运动会，6月12日。10月举办球赛（经费：700元），11月组织长跑（经费：200元）。

备用金约800。
## 三、月程安排`,
  schedules: [
    '三月份：\n1、走访劳模（负责人：王芳、李红）\n2、组织春游\n五月份：\n1、职工体检，每人300元\n2、义卖（东校区）',
    '工作内容 | 时间 | 负责人\n体检 | 5月 | 王芳\n春游 | 6月 | 李红\n义卖 | 9月 | 罗斌',
    tableOf(
      '月份|工作内容|负责人|经费（万元）',
      '2月|慰问劳模|王芳|0.3',
      '4月|读书活动；插花讲座|李红|',
      '开学前|整理档案||0.1',
      '9月|登山比赛|陈静|',
    ),
    tableOf(
      '月份|主要工作',
      '二月|1、慰问劳模；2、整理档案（经费：300元）；3、征订报纸。',
      '四月|读书活动',
      '六月|',
      '九月|登山比赛；插花讲座',
    ),
  ],
  ends: [
    '',
    '## 四、经费预算\n办公费：2000元\n\n报刊：600元\n\n合计：2600元\n\n以上计划，请各小组认真落实。',
  ],
  names: ['王芳', '李红', '罗斌、陈静'],
  tasks: ['举办歌会', '慰问新人', '修订制度', '检查食堂', '组织观影'],
  costs: ['饮用水', '打印纸', '奖品'],
  goal: (count: number): string => `新建小组${count}个`,
  frequency: '每季度一次',
  money: (sum: number): string => `${sum}元`,
}
const ENGLISH: typeof CHINESE = {
  start: `# Work plan 2027
## Goals
1. Recruit 25 volunteers. Train 4 stewards (Owner: Tom).
2. Plant 40 trees.
## Actions
In March we will hold a quiz, and Anne is organising.

We will hold a disco in May and run a raffle in June with a budget of £200.

In December we hold a party.

The float is about 800.
## Schedule`,
  schedules: [
    'March:\n1. Book sale (Bristol)\n2. Book space in the Weekly Echo\nMay:\n1. Health checks (Budget: £50)\n2. Hire a coach at £12 per person',
    'Task | When | Who\nBook sale (Bristol) | May | Tom\nSpring walk | June | Anne',
    tableOf(
      'Month|Task|Owner|Cost (£)',
      'February|Thank the helpers|Tom|30',
      'By Easter|Sort the files||10',
      'April|Run the book club|Anne|',
      'July|Book sale (Bristol)||',
    ),
    tableOf(
      'Month|Task',
      'February|Thank the helpers. Sort the files (Budget: £10).',
      'April|Run the book club.',
      'June|',
    ),
  ],
  ends: ['', '## Budget\nInsurance: £120\n\nPostage: £30\n\nTotal: £150\n\nThank you for your support.'],
  names: ['Tom', 'Anne', 'Raj and Jo'],
  tasks: ['Hold a concert', 'Welcome new staff', 'Revise the rules', 'Paint the hut', 'Run a film night'],
  costs: ['Water', 'Paper', 'Prizes'],
  goal: (count: number): string => `Open ${count} branches`,
  frequency: 'monthly',
  money: (sum: number): string => `£${sum}`,
}

export function randomPlan(random: Random): string {
  const { start, schedules, ends } = random.oneOf([CHINESE, ENGLISH])
  return [start, random.oneOf(schedules), '', random.oneOf(ends)].join('\n')
}

export type Pair = { onScreen: Operation; request: OperationRequest }

const same = (operation: Operation & OperationRequest): Pair => ({ onScreen: operation, request: operation })
const refOf = ({ block, kind, index }: AnyRow): RowRef => ({ block, kind, index })

/** Draws operations for one text. Each row is drawn once. */
export class Draws {
  private readonly text: TypedPlanState
  private readonly random: Random
  private readonly words: typeof CHINESE
  private readonly rows: AnyRow[]

  constructor(text: TypedPlanState, random: Random) {
    this.text = text
    this.random = random
    this.words = text.plan.lang === 'en' ? ENGLISH : CHINESE
    this.rows = taskAndCostRows(text)
  }

  private row(): RowRef | undefined {
    const [row] = this.rows.splice(this.random.between(0, Math.max(0, this.rows.length - 1)), 1)
    return row && refOf(row)
  }

  private money(): string {
    return this.words.money(this.random.between(1, 90) * 100)
  }

  private changes(kind: RowRef['kind']): ChangedWords {
    const { random, words } = this
    const budget = this.money()
    if (kind === 'cost') return random.oneOf([{ what: random.oneOf(words.costs) }, { budget }])
    const due = formatMonths([random.between(1, 12)], null, this.text.plan.lang)
    const owners = random.oneOf(words.names)
    const own =
      kind === 'goal'
        ? [{ what: words.goal(random.between(2, 9)) }]
        : [{ what: random.oneOf(words.tasks) }, { frequency: words.frequency }]
    return random.oneOf([
      { owners },
      { owners },
      { owners: '' },
      { budget },
      { due },
      { due, budget },
      ...own,
    ])
  }

  private add(): Pair {
    const { random, words } = this
    const request = random.oneOf<OperationRequest & { type: 'add' }>([
      {
        type: 'add',
        kind: 'monthlyItem',
        months: [random.between(1, 12)],
        changes: { what: random.oneOf(words.tasks) },
      },
      { type: 'add', kind: 'goal', changes: { what: words.goal(random.between(2, 9)) } },
      { type: 'add', kind: 'cost', changes: { what: random.oneOf(words.costs), budget: this.money() } },
    ])
    return { request, onScreen: { ...request, id: testId(), addsUp: request.kind === 'cost' } }
  }

  /** An operation that changes only words. */
  edit(): Pair {
    const { random } = this
    const type = random.oneOf([
      'set',
      'set',
      'set',
      'set',
      'set',
      'move',
      'delete',
      'reorder',
      'add',
      'add',
      'budget',
    ])
    if (type === 'budget') {
      const request = { type, words: this.words.money(random.between(50, 90) * 1_000) } as const
      return { request, onScreen: { ...request, addsUp: true } }
    }
    const entry = type === 'add' ? undefined : this.row()
    if (entry === undefined) return this.add()
    if (type === 'delete') return same({ type, entry })
    if (type === 'move' && entry.kind === 'monthlyItem')
      return same({ type, entry, months: [random.between(1, 12)] })
    const other = this.rows.find(({ kind }) => kind === entry.kind)
    if (type === 'reorder' && other)
      return same({ type, entry, place: random.oneOf(['before', 'after'] as const), other: refOf(other) })
    const choice = random.between(0, 5) === 0 && { keepsSentence: true }
    return same({ type: 'set', entry, changes: this.changes(entry.kind), ...choice })
  }

  /** The typed plan that programs read counts from the top of the text. */
  private inTypedPlan({ block, start }: SumRef): SumRef {
    return { block, start: start + (textOffsets(this.text.front, this.text.blocks).get(block)?.text ?? 0) }
  }

  /** An operation that says what words are. */
  answer(): Pair {
    const { random, text } = this
    const answers = [same({ type: 'costsInclude', entries: random.between(0, 1) === 0 })]
    const entry = this.row()
    if (entry !== undefined) {
      const kind = random.oneOf(['goal', 'monthlyItem', 'cost'] as const)
      const [{ block }, quote] = [entry, text.blocks.find(({ id }) => id === entry.block)?.text ?? '']
      answers.push(same({ type: 'drop', entry }), same({ type: 'kind', of: entry, kind }), {
        onScreen: { type: 'plain', of: { block, start: 0, end: quote.length } },
        request: { type: 'plain', of: { block, quote } },
      })
    }
    const sums = sumsOfPlan(text).map(({ sum }) => sum)
    if (sums.length > 0) {
      const sum = random.oneOf(sums)
      const as = random.oneOf(['cost', 'stated', 'subtotal', 'leftOut'] as const)
      const rest = { type: 'sum', as, ...(sum.amount.per && { total: this.money() }) } as const
      answers.push({ onScreen: { ...rest, sum }, request: { ...rest, sum: this.inTypedPlan(sum) } })
      const section = sectionSums(text, sum.block)
      if (section !== null) {
        const counted = section.sums.flatMap((one) => (random.between(0, 1) === 0 ? one.sum : []))
        const onScreen = { type: 'sectionSums', heading: section.heading, counted } as const
        answers.push({
          onScreen,
          request: { ...onScreen, counted: counted.map((one) => this.inTypedPlan(one)) },
        })
      }
    }
    const float = text.blocks.find((block) => /(?:约|about )800[。.]/u.test(block.text))
    const figure =
      float && figureIn(text, { block: float.id, start: float.text.length - 4, end: float.text.length - 1 })
    if (figure)
      answers.push({
        onScreen: sumOperation(figure, 'cost'),
        request: { type: 'figure', of: { block: float.id, quote: '800' }, as: 'cost' },
      })
    return random.oneOf(answers)
  }
}
