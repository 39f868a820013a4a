import { expect, test } from 'vitest'
import type { Block, Front } from '#shared/plan/blocks/block.ts'
import { decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { wordsDecision } from '#shared/plan/decisions/parts.ts'
import { contradictionsOf } from '#shared/reading/proofreading/contradictions/contradictions.ts'
import { makeReader } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import type { ChangedWords } from '#shared/writing/fields/rewrite.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { fixOf } from '../../harness/correcting.ts'
import { testId } from '../../harness/ids.ts'
import { importOf } from '../../harness/importing.ts'
import { entryWith, textOf, written } from '../../harness/operations.ts'

type Text = { front: Front; blocks: readonly Block[] }

const MARCH = '2027年工会工作计划\n一、月程安排\n三月份：\n1、'
const GOALS = '2027年工会工作计划\n一、工作目标\n1、'
const MEASURES = '2027年工会工作计划\n一、主要措施\n'
const JULY = 'Plan 2027\nSchedule\nJuly\n- '

const found = ({ front, blocks }: Text) =>
  contradictionsOf({ ...makeReader()(front, blocks) }, ['Dev Patel', '陈静'])
const inShort = (text: Text): string[] =>
  found(text).map(({ field, stated, value }) => `${field} ${stated.join('+')} / ${value}`)
const listed = (source: string): string[] => inShort(readSource(source, testId))

test.each([
  [`${JULY}Summer barbecue. Priya is in charge, with up to £400 (Budget: £450)`, 'budget up to £400 / £450'],
  [`${JULY}Summer barbecue. Priya is in charge (Owner: Maureen)`, 'owners Priya / Maureen'],
  [`${JULY}Quiz night. Dev is organising (Owner: Maureen)`, 'owners Dev / Maureen'],
  [`${JULY}Quiz night. Sam is organising (Owner: Jo)\n- Raffle (Owner: Sam)`, 'owners Sam / Jo'],
  [`${JULY}Coffee morning (Anneka, no cost) (Budget: £25)`, 'budget no cost / £25'],
  [`${JULY}Walk the estate every three weeks (Repeats: monthly)`, 'frequency every three weeks / monthly'],
  [
    'Plan 2027\nActivities\nWe’ll hold a picnic on 3rd July (This task’s budget: £400). Hattie is organising and we have put aside £350.',
    'budget £350 / £400',
  ],
  [`${MEASURES}年底前建成阅览室1间（本目标经费：25000元），投入3万元。`, 'budget 3万元 / 25000元'],
  [`${MEASURES}6月办讲座（负责人：王芳；本事项负责人：李红）。`, 'owners 王芳 / 李红'],
  [`${MEASURES}6月办讲座（经费：600元；本事项经费：720元）。`, 'budget 600元 / 720元'],
  [`${MEASURES}春节前夕，给退休教师送慰问品（时间：3月）。`, 'due 春节前夕 / 3月'],
  [`${JULY}Picnic, free to run (Budget: £120)`, 'budget free to run / £120'],
  [`${MEASURES}三八节当天组织插花（时间：3月12日）。`, 'due 三八节当天 / 3月12日'],
  [`${MEASURES}登山安排在6/12，自愿参加（时间：6月19日）。`, 'due 6/12 / 6月19日'],
  [`${MARCH}翻新活动室，不超过2.5万（经费：9000元）`, 'budget 2.5万 / 9000元'],
  [`${MARCH}歌咏比赛，花两千块买奖品（经费：2500元）`, 'budget 两千块 / 2500元'],
  [`${MARCH}歌咏比赛，大概要三千（经费：2500元）`, 'budget 三千 / 2500元'],
  [`${MARCH}歌咏比赛安排在12号下午（时间：3月19日）`, 'due 12号 / 3月19日'],
  [`${JULY}Picnic, allow 400 quid (Budget: £450)`, 'budget 400 quid / £450'],
  [`${JULY}Picnic, probably two hundred (Budget: £450)`, 'budget two hundred / £450'],
  [`${JULY}Picnic on the 12th (Date: 19 July)`, 'due 12th / 19 July'],
  [`${MARCH}聚餐定于18/3举行（时间：3月11日）`, 'due 18/3 / 3月11日'],
  [`${JULY}Quiz on 7/10 (Date: 17 July)`, 'due 7/10 / 17 July'],
  [`${JULY}Apply for the grant by mid-July (Date: all year)`, 'due mid-July / all year'],
  [`${MARCH}春游，由周小川主责（负责人：李红）`, 'owners 周小川主责 / 李红'],
  [`${JULY}Quiz night, run by Noor (Owner: Maureen)`, 'owners Noor / Maureen'],
  [`${JULY}Quiz night, with Sam at the door (Owner: Jo)\n- Raffle (Owner: Sam Lee)`, 'owners Sam / Jo'],
  [`${MARCH}法律咨询，全年12次（频次：每两周）`, 'frequency 12次 / 每两周'],
  [`${GOALS}建成阅览室1间（经费：5万元），投入3万元。`, 'budget 3万元 / 5万元'],
  [`${GOALS}建成阅览室1间（负责人：李红），投入3万元，由王芳负责。`, 'owners 王芳 / 李红'],
  [`${MEASURES}3月8日举办插花课（经费：5000元），花费控制在三千元以内。`, 'budget 三千元以内 / 5000元'],
  [`${MARCH}登山，不收取费用（经费：900元）`, 'budget 不收取费用 / 900元'],
  [`${JULY}Hedge cutting, free of charge (Budget: £90)`, 'budget free of charge / £90'],
  [`${JULY}Hedge cutting in the autumn (Date: February)`, 'due autumn / February'],
  [`${MARCH}“五一”前夕召开座谈会（时间：5月6日）`, 'due “五一”前夕 / 5月6日'],
  [`${JULY}Take six members to the course at $150 a head (Budget: $1050)`, 'budget $150 a head / $1050'],
  [
    `${MARCH}高温送清凉（经费：4万元）\n二、有关要求\n高温送清凉的3万元专款专用。`,
    'budget 高温送清凉的3万元专款专用 / 4万元',
  ],
  [`${JULY}Noor Ali will survey the staff (Owner: Jo)`, 'owners Noor Ali / Jo'],
  [`${JULY}Skip hire, Noor to book (Owner: Jo)`, 'owners Noor / Jo'],
  [`${MARCH}金秋助学（时间：4月）`, 'due 秋 / 4月'],
  [`${GOALS}申诉于14日内回复（目标：7日内）`, 'target 14日内 / 7日内'],
  [
    `${MARCH}青年教师教学竞赛（负责人：李红）\n二、有关要求\n教学竞赛由王芳负责。`,
    'owners 教学竞赛由王芳负责 / 李红',
  ],
  [`${GOALS}夜班护病比降至1:11（目标：1:10）`, 'target 1:11 / 1:10'],
  [`${MARCH}走访困难职工15户（经费：1000元×20户）`, 'budget 15户 / 1000元×20户'],
  [`${MARCH}组织全体职工4月17日去植树`, 'due 4月17日 / 3月'],
  [`${MARCH}由王芳负责组织春游（负责人：—）`, 'owners 王芳 / '],
  [`${MARCH}陈静带队春游（负责人：李红）`, 'owners 陈静 / 李红'],
  [`${MARCH}3月8日举办讲座2场（时间：4月）`, 'due 3月8日 / 4月'],
  [`${MARCH}3月8日举办讲座（时间：3月15日）`, 'due 3月8日 / 3月15日'],
  [`${MARCH}3月8日举办讲座（时间：学期末）`, 'due 3月8日 / 学期末'],
  [`${MARCH}春游，经费800元（经费：—）`, 'budget 800元 / '],
  [`${MARCH}春游，经费800元（经费：据实列支）`, 'budget 800元 / 据实列支'],
  [`${MARCH}慰问职工40人，每人100元（经费：5000元）`, 'budget 每人100元 / 5000元'],
  [`${MARCH}每月召开三次例会（频次：每月一次）`, 'frequency 每月 / 每月一次'],
  [`${MARCH}每周检查食堂（频次：每月）`, 'frequency 每周 / 每月'],
  [`${GOALS}发展新会员30人（目标：40人）`, 'target 30人 / 40人'],
  [`${GOALS}发展新会员30名（目标：40人）`, 'target 发展新会员30名 / 40人'],
  [`${MARCH}春游，陈主席牵头（负责人：李红）`, 'owners 陈主席 / 李红'],
  [`${MARCH}春游，预算3000（经费：4000元）`, 'budget 3000 / 4000元'],
  [
    'Plan 2027\nAims\nGet us up from 48 homes to 80 by 30 June (Target: 90 homes).',
    'target 48+80 / 90 homes',
  ],
  [`${GOALS}6月底前发展新会员30人（完成时限：9月）`, 'due 6月底前 / 9月'],
  [`${MEASURES}5月举办运动会（本项经费：900元）。所需经费800元。`, 'budget 800元 / 900元'],
])('[R16] a sentence that states another value is listed: %j', (source, expected) => {
  expect(listed(source)).toEqual([expected])
})

test.each([
  `${JULY}Barbecue, with up to £400 (Budget: £350)`,
  `${JULY}Quiz night. Dev is organising (Owner: Dev Patel)`,
  `${JULY}Devon trip (Owner: Maureen)`,
  `${JULY}Picnic for 150 children in Room 12 (Budget: £350)`,
  `${JULY}Picnic on the 12th, allow 400 quid (Date: 12 July; Budget: £400)`,
  `${MARCH}发放问卷200份，迎接2027，在3号楼回收（时间：3月9日；经费：500元）`,
  `${JULY}Quiz on 7/10 (Date: 10 July)`,
  `${JULY}Quiz night, booked by May (Date: May; Owner: Jo)\n- Raffle (Owner: May Lee)`,
  `${MARCH}春游，由于下雨顺延，经费由工会列支（负责人：李红）`,
  `${JULY}Summer barbecue (Date: 12 July; Budget: £90)`,
  `${JULY}Take six members to the course at $150 a head (Budget: $900)`,
  `${MARCH}登山，费用不超过900元（经费：900元）`,
  `${MARCH}高温送清凉（经费：3万元）\n二、有关要求\n高温送清凉的3万元专款专用。`,
  `${JULY}Block party 7/12 (Date: 7/12)`,
  `${JULY}We will hold a quiz. Tickets will be sold at the door (Owner: Jo)`,
  `${MARCH}青春歌会，王秋主持（时间：7月；负责人：王秋）`,
  `${GOALS}申诉于14日内回复（目标：14日内）`,
  `${MARCH}走访困难职工15户（经费：1000元×15户）`,
  `${MARCH}筹备金秋助学（负责人：李红）`,
  `${MARCH}陈静带队春游`,
  `${MARCH}由王芳负责，各科室配合（负责人：王芳、李红）`,
  `${MARCH}工会组织春游（负责人：李红）\n2、体检（负责人：工会）`,
  `${MARCH}慰问职工40人，每人100元（经费：4000元）`,
  `${MARCH}春游，车费300元，门票200元（经费：500元）`,
  `${MARCH}上半年举办讲座（时间：4月）`,
  `${MARCH}3月8日举办讲座（时间：3月上旬）`,
  `${MARCH}制定2027年计划，筹备五一表彰`,
  `${GOALS}办讲座4场，参加120人次（目标：120人次）`,
  `${GOALS}入会率从80%提高到90%（目标：90%）`,
  `${GOALS}筹集慰问金6000元（经费：500元）`,
  `${MEASURES}4月由王芳负责组织春游，经费800元。5月举办运动会（本项负责人：李红；本项经费：900元）。`,
])('[R16] words that agree, or belong to another entry, are not listed: %j', (source) => {
  expect(listed(source)).toEqual([])
})

test('[R16] a task is compared with the other cells of its row', async () => {
  const rows = [
    '| 3月 | 陈静带队春游 | 李红 | 500 |',
    '| 4月 | 体检（本项经费：900元） | 李红 | 800 |',
    '| 5月 | 运动会（本项时间：6月） | 李红 | 300 |',
  ]
  const text = await importOf(
    ['2027年工作计划\n\n| 时间 | 工作内容 | 负责人 | 经费 |\n|---|---|---|---|', ...rows].join('\n'),
    'plan.md',
  )
  expect(inShort(text)).toEqual(['owners 陈静 / 李红', 'budget 800元 / 900元', 'due 5月 / 6月'])
})

test('[R16] both being right holds until either value changes', () => {
  const { front, blocks } = readSource(`${MARCH}春游，车费2000元（经费：2050元）`, testId)
  const decisions = decisionsOf(found({ front, blocks }).map(({ judged }) => wordsDecision(judged)))
  const after = (from: string, to: string): string[] =>
    inShort({
      front: { ...front, decisions },
      blocks: blocks.map((block) => ({ ...block, text: block.text.replace(from, to) })),
    })
  expect(after('春游', '踏青')).toEqual([])
  expect(after('2000', '2010')).toEqual(['budget 2010元 / 2050元'])
  expect(after('2050', '2060')).toEqual(['budget 2000元 / 2060元'])
})

test('[R16] a stored correction is compared with its sentence once the annex prints it', () => {
  const { front, blocks } = readSource(`${GOALS}慰问职工12人次`, testId)
  const fix = fixOf({ value: 18 }, makeReader()(front, blocks).plan.goals)
  const corrected = blocks.map((block) => (block.kind === 'goal' ? { ...block, fix } : block))
  expect(inShort({ front, blocks: corrected })).toEqual([])
  expect(inShort({ front: { ...front, fields: 'annex' }, blocks: corrected })).toEqual([
    'target 12人次 / 18人次',
  ])
})

test('[R16] a former owner stays a known name', () => {
  const text = textOf(`${MARCH}走访困难职工，何秀英带队（负责人：何秀英）`)
  const cleared = written(text, { type: 'set', entry: entryWith(text, '走访'), changes: { owners: '' } })
  expect(inShort(cleared)).toEqual(['owners 何秀英 / '])
})

const changed = (source: string, words: string, ...steps: ChangedWords[]): ReadText =>
  steps.reduce(
    (text, changes) => written(text, { type: 'set', entry: entryWith(text, words), changes }),
    textOf(source),
  )
const tableWith = (row: string): string =>
  `# Plan 2027\n\n| Activity | When | Who | Cost | Notes |\n|---|---|---|---|---|\n| ${row} |`

test.each<[string, ChangedWords[], string[]]>([
  [`${MARCH}春游，由王芳负责，王芳带急救包`, [{ owners: '李红' }], ['owners 王芳 / 李红']],
  [
    `${MARCH}春游，由王芳负责，王芳带急救包`,
    [{ owners: '李红' }, { budget: '800元' }],
    ['owners 王芳 / 李红'],
  ],
  [`${MARCH}春游，由王芳负责，陈静带急救包`, [{ budget: '800元' }], []],
  [tableWith('Outing, with Noor | May | Noor Ali | £600 | '), [{ owners: 'Jo' }], ['owners Noor / Jo']],
  [tableWith('Outing | May | Jo | £720 | 12 weeks at £60'), [{ budget: '£840' }], ['budget £60 / £840']],
  [
    tableWith('Outing | May | Jo | £600 | £20 a head for 30 members'),
    [{ budget: '£800' }],
    ['budget £20 a head / £800'],
  ],
  [tableWith('Outing | May | Jo | £720 | 12 weeks at £60'), [{ owners: 'Noor' }], []],
])(
  '[R16] a value that replaced words is compared with the rest of %j after %j',
  (source, steps, expected) => {
    expect(listed(source)).toEqual([])
    expect(inShort(changed(source, source.includes('春游') ? '春游' : 'Outing', ...steps))).toEqual(expected)
  },
)

const AIMS = 'Plan 2027\nGoals\n- '

test.each([
  `${AIMS}Sign up 12 new volunteers by Diwali (Owner: Noor Ali)`,
  `${JULY}Have the hall painted by Easter (Owner: Jo)`,
  `${AIMS}Sign up 12 volunteers by Easter (Owner: Noor Ali)`,
  `${AIMS}Sign up 12 volunteers before the spring break (Due: before the spring break)`,
  `${MARCH}暑假前检修空调（时间：暑假前）`,
  `${JULY}Book sale (Bristol) (Owner: Jo)`,
  `${JULY}Notice in the Weekly Echo (Repeats: monthly)`,
  `${MARCH}收看每周质量报告（频次：—）`,
  `${MEASURES}春季植树，秋季每周晨跑（时间：10月）。`,
])('[R16] a corrected guess, or a time in the sentence’s own words, is not listed: %j', (source) => {
  expect(listed(source)).toEqual([])
})

test('[R16] a name in brackets is listed if it is known to be a person’s', () => {
  expect(listed(`${JULY}Book sale (Dev) (Owner: Jo)`)).toEqual(['owners Dev / Jo'])
})

test.each([
  'April 6\n· TALK ABOUT THE PLANT SWAP\n\nMay 11\n· PLANT SWAP',
  'April 6\n- Plant swap\n\nMay 11\n- Report on the plant swap',
  'April 6: Talk about the plant swap\nMay 11: Plant swap',
  'Notes\n· April 6 - Talk about the plant swap\n· May 11 - Plant swap',
])('[R16] a calendar may come back to a subject: %j', (calendar) => {
  const text = textOf(`Garden plan 2027\n\n${calendar}`)
  expect(text.plan.monthly.map(({ months }) => months)).toEqual([[4], [5]])
  expect(inShort(text)).toEqual([])
})

const SALE = `${tableWith('Book sale | 8 May | Jo | £60 | ')}\n\n## Notes\n`

test.each([
  [SALE, 'Noor Ali is in charge of the book sale on 15 May', '8 May'],
  [SALE, 'Noor will run the book sale with Sam on 15 May', '8 May'],
  [`${MARCH}3月6日举办联欢会\n二、主要措施\n`, '联欢会定于3月13日举行', '3月6日'],
  [SALE, 'The book sale is on 1 May', '8 May'],
  [SALE, 'In June we will hold the book sale', '8 May'],
  [SALE.replace(' 2027', ''), 'We will hold the book sale on 15 May', '8 May'],
  [`${MARCH}3月6日举办拔河比赛\n二、主要措施\n`, '3月13日组织全体职工参加拔河比赛', '3月6日'],
])('[R16] a task that has a second row with another date is listed: %j %j', (plan, sentence, date) => {
  expect(inShort(textOf(`${plan}${sentence}${plan.startsWith(MARCH) ? '。' : '.'}`))).toEqual([
    `due ${sentence} / ${date}`,
  ])
})

test.each([
  'We will hold the book sale on May 8.',
  'We will hold the book sale in May.',
  'In March we will print posters for the book sale.',
  'We will hold a cake sale on 15 May.',
  'We will hold a book sale on 3 July.\n\nWe will hold a book sale on 2 October.',
])('[R16] the same date, a preparation, other work or a series is not listed: %j', (sentence) => {
  expect(inShort(textOf(SALE + sentence))).toEqual([])
})
