/** Generated plans in each layout that holds rows, in the notation of `planOf`. */
import { sum } from '#shared/plan/lib/sum.ts'
import type { Writer as Random } from '../merge/words.ts'
import { tableOf } from '../operations.ts'
import { EN, type Words, ZH } from './words.ts'

type Task = { words: string; month: number; owner: string | null; budget: number | null }

export function shuffled<T>(random: Random, list: readonly T[]): T[] {
  const left = [...list]
  return list.flatMap(() => left.splice(random.between(0, left.length - 1), 1))
}

export const chance = (random: Random, percent: number): boolean => random.between(1, 100) <= percent

/** Two or three months with one to three tasks each. The first has several. */
function monthsOf(random: Random, words: Words): Task[][] {
  const tasks = shuffled(random, words.tasks)
  const months = shuffled(random, [3, 4, 5, 6, 7, 9, 10]).slice(0, random.between(2, 3))
  return months
    .toSorted((a, b) => a - b)
    .map((month, at) =>
      tasks.splice(0, random.between(at === 0 ? 2 : 1, 3)).map((task) => ({
        words: task.join(''),
        month,
        owner: chance(random, 35) ? random.oneOf(words.owners) : null,
        budget: chance(random, 35) ? random.between(2, 30) * 100 : null,
      })),
    )
}

function withTail({ words, owner, budget }: Task): string {
  const fields = [owner && `负责人：${owner}`, budget && `预算：${budget}元`].filter(Boolean)
  return fields.length === 0 ? words : `${words}（${fields.join('；')}）`
}

const inProse = ({ words, owner, budget }: Task): string =>
  [words, owner && `由${owner}负责`, budget && `预算${budget}元`].filter(Boolean).join('，')

const monthOf = ([task]: readonly Task[]): number => task?.month ?? 1
const numbered = (lines: readonly string[], stop: string): string[] =>
  lines.map((line, at) => `${at + 1}${stop}${line}`)
const budgetOf = (tasks: readonly Task[]): number => sum(tasks.map(({ budget }) => budget ?? 0))

function list(random: Random): string {
  const describe = random.oneOf([withTail, inProse])
  const lines = monthsOf(random, ZH)
    .flat()
    .map((task) => `${task.month}月${describe(task)}`)
  return random.oneOf([numbered(lines, '、'), lines.map((line) => `• ${line}`), lines]).join('\n')
}

function sentences(random: Random): string {
  const tasks = monthsOf(random, ZH).flat()
  const stop = random.oneOf(['，', '，', '；', '。'])
  const describe = stop === '，' ? withTail : random.oneOf([withTail, inProse])
  const paragraphs: string[] = []
  for (let month = 2; tasks.length > 0;) {
    const own = tasks.splice(0, random.between(2, 3)).map((task) => `${++month}月${describe(task)}`)
    paragraphs.push(`${own.join(stop)}。`)
  }
  return paragraphs.join('\n')
}

function monthly(random: Random): string {
  const describe = random.oneOf([withTail, inProse])
  const isJoined = chance(random, 30)
  return monthsOf(random, ZH)
    .map((tasks) =>
      isJoined
        ? `${monthOf(tasks)}月：${tasks.map(withTail).join('；')}。`
        : [`${monthOf(tasks)}月份：`, ...numbered(tasks.map(describe), '、')].join('\n'),
    )
    .join('\n')
}

const GOALS = [
  ['发展', '新会员', '人'],
  ['举办', '业务培训', '期'],
  ['新建', '职工书屋', '个'],
  ['慰问', '一线班组', '个'],
  ['征集', '合理化建议', '条'],
  ['培养', '技术能手', '名'],
] as const

function goals(random: Random): string {
  const all = shuffled(random, GOALS).map(([verb, name, unit]) =>
    withTail({
      words: `${verb}${name}${random.between(2, 40)}${unit}`,
      month: 0,
      owner: chance(random, 25) ? random.oneOf(ZH.owners) : null,
      budget: chance(random, 25) ? random.between(2, 30) * 100 : null,
    }),
  )
  const stop = random.oneOf(['；', '，', '。'])
  const lines = [all.slice(0, 2), all.slice(2, 3), all.slice(3)].map((own) => `${own.join(stop)}。`)
  return (chance(random, 50) ? numbered(lines, '、') : lines).join('\n')
}

function table(random: Random): string {
  const months = monthsOf(random, ZH).map((tasks) =>
    tasks.map((task, at) => (at === 0 ? { ...task, budget: task.budget ?? 500 } : task)),
  )
  const style = random.oneOf(['plain', 'merged', 'total', 'subtotals'] as const)
  let serial = 0
  const rows = months.flatMap((tasks) => [
    ...tasks.map(({ words, month, owner, budget }, at) =>
      [++serial, style === 'merged' && at > 0 ? '^' : `${month}月`, words, owner, budget].join('|'),
    ),
    ...(style === 'subtotals' ? [`||小计||${budgetOf(tasks)}`] : []),
  ])
  const total = style === 'total' || style === 'subtotals' ? [`||合计||${budgetOf(months.flat())}`] : []
  return tableOf('序号|月份|工作内容|负责人|预算（元）', ...rows, ...total)
}

const cells = (random: Random, joint: string): string =>
  tableOf(
    '月份|主要工作',
    ...monthsOf(random, ZH).map(
      (tasks) => `${monthOf(tasks)}月|${numbered(tasks.map(withTail), '.').join(joint)}`,
    ),
  )

function costs(random: Random): string {
  const all = shuffled(random, ZH.costs)
    .slice(0, random.between(3, 5))
    .map((name) => ({ name, value: random.between(2, 40) * 100 + 50 }))
  const totalOf = (own: typeof all): number => sum(own.map(({ value }) => value))
  const lines = all.map(({ name, value }) => `${name}：${value}元`)
  const rows = all.map(({ name, value }, at) => `${at + 1}|${name}|${value}`)
  const [header, total] = ['序号|项目|金额（元）', `合计：${totalOf(all)}元`]
  const groups = [
    ...rows.slice(0, 2),
    `|小计|${totalOf(all.slice(0, 2))}`,
    ...rows.slice(2),
    `|小计|${totalOf(all.slice(2))}`,
  ]
  return random.oneOf([
    [...numbered(lines, '、'), total].join('\n'),
    [...lines, total].map((line) => `• ${line}`).join('\n'),
    tableOf(header, ...rows, `|合计|${totalOf(all)}`),
    tableOf(header, ...groups, `|合计|${totalOf(all)}`),
  ])
}

const AWARDS = ['奖杯', '奖牌', '锦旗', '纪念册']

/** Budget lines with workings, notes and lead-ins, some with two sums. The reader needs their total to be sure of some. */
function workings(random: Random): string {
  const values: number[] = []
  const working = (unit: string): string => {
    const [count, price] = [random.between(2, 30), random.between(3, 90) / 2]
    values.push(count * price)
    return `${count}${unit}×${price}元=${count * price}元`
  }
  const rent = random.between(2, 9) * 100
  const lines = shuffled(random, [
    `场地：${rent}元（含灯光）`,
    `布置用品（可重复使用）：\n横幅：${working('条')}`,
    `证书：${working('本')}`,
    `保险：${working('人')}`,
    `号码布：${working('条(20个/条)')}`,
  ])
  if (chance(random, 60)) {
    const awards = AWARDS.map((name) => `${name}：${working('人')}`)
    lines.push(
      ['奖励：男子组： 女子组：', awards.slice(0, 2).join(' '), awards.slice(2).join(' ')].join('\n'),
    )
  }
  return [
    '## 一、主要工作\n4月组织健步走。\n## 二、经费预算',
    ...numbered(lines, random.oneOf(['. ', '、'])),
    `${random.oneOf(['总计', '合计'])}：${rent + sum(values)}元`,
  ].join('\n')
}

/** Sentences of several clauses. A clause that gives a time is a row of its own once its task is deleted. */
function clauses(random: Random): string {
  const [first, second, third, fourth, fifth] = shuffled(random, ZH.tasks).map((task) => task.join(''))
  const [place, guests, notice] = shuffled(random, ['地点设在职工之家', '家属也可参加', '具体办法另行通知'])
  const lines = [
    `每季度${first}，时间安排在每个季度的第二个周五。`,
    `每月${second}，${notice}。`,
    `3月${third}，${place}，由${random.oneOf(ZH.owners)}负责，预算${random.between(2, 30) * 100}元。`,
    `5月${fourth}，6月${fifth}，${guests}。`,
  ]
  return (chance(random, 50) ? numbered(lines, '. ') : lines).join('\n')
}

/** Sums that the reader leaves out until somebody decides. */
const OPEN_SUMS = ['争取上级补助5000元。', '上年结余1800元。', '11月举办趣味运动会，每人补贴50元。']

function openSums(random: Random): string {
  const sums = shuffled(random, [...OPEN_SUMS.slice(0, 2), '去年购置音响花了2600元，目前状况良好。'])
  return `## 一、主要工作\n4月组织健步走。\n## 二、其他事项\n${sums.join(random.oneOf(['', '\n']))}\n${OPEN_SUMS[2]}`
}

function chinese(random: Random, heading: string, work: string, hasCosts = chance(random, 30)): string {
  const budget = [
    ...(chance(random, 25) ? [`全年总预算${random.between(30, 60) * 1000}元。`] : []),
    ...(hasCosts ? [costs(random)] : []),
  ]
  return [
    '## 一、指导思想\n围绕中心，服务职工。',
    `## 二、${heading}\n${work}`,
    ...(chance(random, 35)
      ? [`## 三、其他事项\n${random.oneOf(OPEN_SUMS)}`]
      : ['## 三、工作要求\n认真落实。']),
    ...(budget.length > 0 ? ['## 四、经费预算', ...budget] : []),
  ].join('\n')
}

const englishTail = ({ owner, budget }: Task): string => {
  const fields = [owner && `Owner: ${owner}`, budget && `Budget: £${budget}`].filter(Boolean)
  return fields.length === 0 ? '' : ` (${fields.join('; ')})`
}

function english(random: Random): string {
  const months = monthsOf(random, EN)
  const work = random.oneOf([
    months.flatMap((tasks) => [
      `### ${EN.month(monthOf(tasks))}`,
      ...tasks.map((one) => `• ${one.words}${englishTail(one)}`),
    ]),
    months.map((tasks) =>
      tasks.map((one) => `${one.words} in ${EN.month(one.month)}${englishTail(one)}.`).join(' '),
    ),
    [
      tableOf(
        'No.|Month|Task|Owner|Budget',
        ...months
          .flat()
          .map(({ words, month, owner, budget }, at) =>
            [at + 1, EN.month(month), words, owner, budget && `£${budget}`].join('|'),
          ),
      ),
    ],
  ])
  const values = EN.costs.slice(0, 3).map((name) => ({ name, value: random.between(2, 40) * 10 + 5 }))
  const budget = [
    '## Budget',
    ...values.map(({ name, value }) => `• ${name}: £${value}`),
    `• Total: £${sum(values.map(({ value }) => value))}`,
  ]
  return ['## Aims\nWe serve our members.\n## Schedule', ...work, ...(chance(random, 50) ? budget : [])].join(
    '\n',
  )
}

export const GENERATED = {
  list: (random) => chinese(random, '主要工作', list(random)),
  sentences: (random) => chinese(random, '主要工作', sentences(random)),
  monthly: (random) => chinese(random, '月程安排', monthly(random)),
  goals: (random) => chinese(random, '工作目标', goals(random)),
  table: (random) => chinese(random, '月程安排', table(random)),
  cellLines: (random) => chinese(random, '月程安排', cells(random, '¶')),
  cellJoined: (random) => chinese(random, '月程安排', cells(random, '；')),
  costs: (random) => chinese(random, '主要工作', '4月组织健步走。', true),
  english,
  workings,
  clauses: (random) => chinese(random, '主要工作', clauses(random)),
  openSums,
} satisfies Record<string, (random: Random) => string>

/** The words that name the rows of generated plans. */
export const KNOWN_NAMES: readonly string[] = [
  ...[ZH, EN].flatMap((words) => [...words.tasks.map(([, name]) => name), ...words.costs]),
  ...GOALS.map(([, name]) => name),
  ...AWARDS,
  '号码布',
  '音响',
  '上级补助',
  '结余',
  '趣味运动会',
]
