import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { printChinese } from '#shared/plan/numbering/numerals.ts'
import { at } from '#shared/text/merge/node.ts'
import { sampled } from '../harness/cases.ts'
import { describeWarning, PolishedPlan, polishedSummary, REPORTS } from '../harness/polish.ts'

const timeout = sampled(120_000, 1_200_000)

const wide = (value: number): string =>
  String(value).replace(/\d/gu, (digit) => '０１２３４５６７８９'.charAt(+digit))
const NUMERALS: ((value: number) => string)[] = [
  String,
  wide,
  printChinese,
  (value) => `${value},500`,
  (value) => `2.${value}`,
  (value) => `1—${value}`,
  (value) => `${value}万`,
]
const UNITS = ['人', '次', '元', '%', '％', '户', '天', '桶', '场以上']

/** Each `#` takes a figure. They stand in prose, a heading, numbered lines, monthly items and cells. */
const TEMPLATE = `# 工会工作计划
## 一、职工关爱
坚持走访慰问，全年达到#，比往常增加#。做好书屋管理，添置图书#。
1、组织体检，覆盖#。
2、开设讲座#，听取职工意见。
## 二、办好#实事
| 项目 | 数量 |
|---|---|
| 慰问 | # |
| 培训 | # |

## 三、月程安排
三月份：
1、组织植树#
2、召开教代会
四月份：
1、举办比赛#，评出先进#`
const SLOTS = 11
const fill = (figures: readonly string[]): string => {
  const rest = [...figures]
  return TEMPLATE.replace(/(?<!^#?)#/gmu, () => rest.shift() ?? '')
}

const figure = fc.record({
  value: fc.integer({ min: 2, max: 98 }),
  print: fc.constantFrom(...NUMERALS),
  unit: fc.constantFrom(...UNITS),
})
const REWORDINGS: ((text: string) => string)[] = [
  (text) => `好的，润色如下：\n${text}\n修改说明：\n1. 理顺了2处语句。`,
  (text) => text.replaceAll('组织', '精心组织'),
  (text) => text.replace('。做好', '。\n切实做好'),
  (text) => text.replaceAll('，', '，并'),
  (text) => text.replace(/^\d、/gmu, '- '),
  (text) => text.replace(/^.、.*/gmu, '**$&**'),
]

test(
  'a changed figure in pasted text is always flagged, and accepting the rest changes no figure',
  { timeout },
  async () => {
    await fc.assert(
      fc.property(
        fc.uniqueArray(figure, { minLength: SLOTS, maxLength: SLOTS, selector: ({ value }) => value >> 1 }),
        fc.shuffledSubarray([...Array(SLOTS).keys()], { minLength: 2, maxLength: 2 }),
        fc.constantFrom('value', 'unit', 'drop', 'add', 'swap'),
        fc.subarray(REWORDINGS),
        (figures, [slot = 0, other = 0], change, rewordings) => {
          const before = figures.map(({ value, print, unit }) => print(value) + unit)
          const after = figures.map(({ value, print, unit }, index) => {
            if (change === 'swap')
              return before[index === slot ? other : index === other ? slot : index] ?? ''
            if (index !== slot) return print(value) + unit
            if (change === 'value') return print(value ^ 1) + unit
            if (change === 'unit') return `${print(value)}件`
            return change === 'add' ? `${print(value)}${unit}共计777项` : ''
          })
          const plan = new PolishedPlan(fill(before))
          const copied = new PolishedPlan(fill(after)).copy()
          plan.paste(rewordings.reduce((text, reword) => reword(text), copied))
          expect(plan.flags.join()).toContain(change === 'add' ? '777项' : before[slot])
          plan.acceptUnflagged()
          const inOrder = before.map((one) => one.replace('.', '\\.')).join('[^]*')
          expect(plan.text).toMatch(new RegExp(inOrder, 'u'))
          expect(plan.text).not.toMatch(/777|件/u)
        },
      ),
      { seed: 1, numRuns: sampled(15, 3000) },
    )
  },
)

const isProse = (line: string): boolean => line.endsWith('。')

/** Shuffles the sentences of the body, and joins or splits them at their commas and stops. */
function restructure(text: string, order: Iterator<number>): string {
  const next = (): number => Number(order.next().value)
  const [title = '', ...lines] = text.split('\n')
  const sentences = lines
    .filter(isProse)
    .flatMap((line) => line.split(/(?<=。)/u))
    .map((sentence) => ({ sentence, place: next() }))
    .sort((a, b) => a.place - b.place)
  const joints = ['，', '；', '。', '。\n', '。\n（一）综合工作\n']
  const body = sentences
    .map(({ sentence }) => sentence)
    .join('')
    .replace(/[，。](?!$)/gu, () => joints[next() % joints.length] ?? '')
  return [title, '一、主要工作', body, ...lines.filter((line) => !isProse(line) && !/^.、/u.test(line))].join(
    '\n',
  )
}

const HONOURS = [
  '被评为市模范职工之家',
  '荣获全国五一劳动奖状',
  '获得省一等奖',
  '获评“最美工会”称号',
  '捧回市级先进单位',
]

test(
  'reordering, merging and splitting sentences gives no warning; one changed figure or added honour gives one',
  { timeout },
  async () => {
    const summary = polishedSummary(REPORTS)
    const warningsOf = (text: string): string[] | null => {
      const revision = summary.read(text)
      return revision?.scope === 'whole' ? revision.warnings.map(describeWarning) : null
    }
    await fc.assert(
      fc.property(
        fc.iterator(fc.noBias(fc.nat(999)), { minLength: Infinity }),
        fc.nat(),
        fc.integer({ min: 2, max: 70 }),
        fc.constantFrom(...HONOURS),
        (order, pick, value, honour) => {
          const text = restructure(summary.lines, order)
          expect(warningsOf(text)).toEqual([])

          const figures = [...text.matchAll(/(?<![\d,])[\d,]+(?=[人户件元])/gu)]
          const { 0: old, index } = at(figures, pick % figures.length)
          fc.pre(old !== String(value))
          const changed = text.slice(0, index) + value + text.slice(index + old.length)
          expect(warningsOf(changed)).toEqual([expect.stringMatching(`^${old}.+→${value}`)])

          const stop = at([...text.matchAll(/。/gu)], pick % (text.split('。').length - 1)).index
          expect(warningsOf(`${text.slice(0, stop)}，${honour}${text.slice(stop)}`)).toEqual([
            expect.stringMatching(/^→./u),
          ])
        },
      ),
      { seed: 1, numRuns: sampled(25, 2000) },
    )
  },
)
