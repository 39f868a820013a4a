/** A plan is typed and then revised, while a colleague comments on it and inserts a task offline. */
import { expect, test } from 'vitest'
import { readSource } from '#shared/reading/reader/source.ts'
import { zipEntry } from '../harness/exporting.ts'
import { fullStack } from '../harness/fullStack.ts'
import { testId } from '../harness/ids.ts'
import { type Step, takeSteps } from '../harness/revisions/changeList.ts'
import { handsOf } from '../harness/revisions/deviceHands.ts'

const { chair, member, open } = await fullStack()

const JOURNEYS = [
  {
    locale: 'zh-CN',
    style: 'N、',
    headings: ['城南小学工会2027年工作计划', '一、工作目标', '二、每月安排', '三、经费预算'],
    months: ['三月份', '五月份', '七月份'],
    goals: ['发展会员12人。', '办好职工食堂。', '走访职工30人。'],
    tasks: [
      '跳绳比赛。',
      '读书会。',
      '义务植树。',
      '组织春游。',
      '书法展。',
      '送清凉。',
      '看望劳模。',
      '歌咏比赛。',
      '放映电影。',
    ],
    total: '全年总预算30000元。',
  },
  {
    locale: 'zh-TW',
    style: '（N）',
    headings: ['海濱醫院工會2027年工作計劃', '一、工作目標', '二、每月安排', '三、經費預算'],
    months: ['3月', '5月', '7月'],
    goals: ['發展會員12人。', '辦好員工餐廳。', '訪問會員30人。'],
    tasks: [
      '跳繩比賽。',
      '讀書會。',
      '義務植樹。',
      '舉辦春遊。',
      '書法展。',
      '送清涼。',
      '探望勞模。',
      '歌唱比賽。',
      '放映電影。',
    ],
    total: '全年總預算30000元。',
  },
  {
    locale: 'en-GB',
    style: 'N. ',
    headings: ['Harbour Branch work plan 2027', 'Goals', 'Monthly calendar', 'Budget'],
    months: ['March', 'May', 'July'],
    goals: ['Recruit 12 members.', 'Improve the canteen.', 'Train 30 reps.'],
    tasks: [
      'Quiz night!',
      'Book club!',
      'Tree planting!',
      'Spring walk!',
      'Art show!',
      'Picnic!',
      'Pay survey!',
      'Choir concert!',
      'Film evening!',
    ],
    total: 'The total budget is £30,000.',
  },
] as const

const matches = (xml: string, pattern: RegExp): string[] =>
  [...xml.matchAll(pattern)].map((one) => one[1] ?? '')
const wordsOf = (xml: string): string => matches(xml, /<w:t(?: [^>]*)?>([^<]*)/gu).join('')

/** The lines above a Word file's table, with the decimal numbers that Word would draw, and the rows of that table. */
function readWord(file: Uint8Array): { lines: string[]; rows: string[] } {
  const [text = '', table = ''] = zipEntry(file, 'word/document.xml').split('<w:tbl>')
  const numbering = zipEntry(file, 'word/numbering.xml')
  const counts = new Map<string, number>()
  const lines = text.split('</w:p>').map((line) => {
    const [list = ''] = matches(line, /<w:numId w:val="(\d+)"/gu)
    const [model] = matches(
      numbering,
      new RegExp(`<w:num w:numId="${list}"><w:abstractNumId w:val="(\\d+)"`, 'gu'),
    )
    const [level = ''] = matches(
      numbering,
      new RegExp(`w:abstractNumId="${model}".*?(<w:lvl .*?</w:lvl>)`, 'gu'),
    )
    if (!level.includes('"decimal"') || line.includes('"Heading')) return wordsOf(line)
    counts.set(list, (counts.get(list) ?? Number(matches(level, /<w:start w:val="(\d+)"/gu)[0]) - 1) + 1)
    return (
      matches(level, /<w:lvlText w:val="([^"]*)"/gu)[0]?.replace('%1', `${counts.get(list)}`) + wordsOf(line)
    )
  })
  return { lines, rows: table.split('</w:tr>').map(wordsOf) }
}

const squeezed = (lines: readonly string[]): string => lines.join('¶').replaceAll(' ', '')
/** Word numbers the headings in its own outline. */
const unnumbered = (heading: string): string => heading.replace(/^.、/u, '')
const keys = (...all: string[]): Step[] => all.map((key) => ({ key }))

test.each(JOURNEYS)(
  '[soak][T2][T11] in $locale, a revised plan needs no repair before it goes to Word',
  async ({
    locale,
    style,
    headings: [title, aims, calendar, budget],
    months: [march, may, july],
    goals,
    tasks,
    total,
  }) => {
    const [skipping, reading, trees, outing, art, cooling, visit, choir, film] = tasks
    const list = (...lines: string[]): string[] =>
      lines.map((line, at) => style.replace('N', `${at + 1}`) + line)
    const { front, blocks } = readSource(title, testId)
    const id = await chair.createPlan({ front: { ...front, fields: 'annex' }, blocks })
    const [author, colleague] = [await open(chair, id, { locale }), await open(member, id)]
    const revise = (...steps: Step[]) => takeSteps(handsOf(author), steps)
    await author.editor.clickEnd(title)
    await author.type(
      '',
      aims,
      ...list(goals[0]),
      goals[1],
      calendar,
      march,
      ...list(skipping),
      reading,
      trees,
    )
    await author.type('', july, ...list(cooling + visit), '')
    await author.press('Backspace')
    await colleague.editor.items(visit).waitFor()
    await author.ready()

    await colleague.restartOffline()
    await colleague.comments.add(trees.slice(0, -1), '请先看场地')
    await takeSteps(handsOf(colleague), [
      { after: skipping },
      { key: 'Enter' },
      { type: film },
      { after: title },
    ])

    await revise({ after: goals[0] }, { key: 'Enter' }, { type: goals[2] })
    await revise({ after: reading }, { key: 'Enter' }, { type: outing })
    await revise({ after: cooling }, { key: 'Enter' }, { key: 'Backspace' }, { key: 'Enter' })
    await revise({ before: cooling }, ...keys('Enter', 'ArrowUp'), { type: art })
    await revise({ select: [trees, trees] }, ...keys('Control+x', 'Backspace'))
    await revise({ after: visit }, ...keys('Enter', 'Control+v', 'Alt+ArrowUp'))
    await revise(
      { after: outing },
      { key: 'Enter' },
      { type: may },
      { key: 'Enter' },
      { paste: list(choir, `${choir}x`).join('\n') },
    )
    await revise({ select: [`${choir}x`, `${choir}x`] }, ...keys('Backspace', 'Backspace'))
    await revise({ after: art }, ...keys('Alt+ArrowDown', 'Control+z'))
    await revise({ after: visit }, { key: 'Enter' }, { type: budget }, { reload: true })
    await revise({ after: budget }, { key: 'Enter' }, { type: total }, { after: title })

    await colleague.goOnline()
    await author.editor.items(film).waitFor()
    await expect.poll(() => colleague.editor.listing()).toBe(await author.editor.listing())
    await expect
      .poll(() => author.editor.find('.comment-mark').allTextContents())
      .toEqual([trees.slice(0, -1)])
    await Promise.all([author.ready(), colleague.ready()])

    const word = await chair.request('GET', `/plans/${id}/export/docx`)
    const { lines, rows } = readWord(new Uint8Array(await word.arrayBuffer()))
    const expected = [
      [unnumbered(aims), ...list(goals[0], goals[2], goals[1]), unnumbered(calendar)],
      [march, ...list(skipping, film, reading, outing)],
      [may, ...list(choir)],
      [july, ...list(art, cooling, trees, visit)],
      [unnumbered(budget), total],
    ].flat()
    expect(squeezed(lines.slice(1, 1 + expected.length))).toBe(squeezed(expected))
    for (const task of tasks) expect(rows.filter((row) => row.includes(task.slice(0, -1)))).toHaveLength(1)
  },
)
