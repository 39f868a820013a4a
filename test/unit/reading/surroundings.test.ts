import { describe, expect, test } from 'vitest'
import { importOf } from '../../harness/importing.ts'

const read = (body: string): ReturnType<typeof importOf> =>
  importOf(
    `${body.startsWith('#') ? '# ' : ''}${/\p{Script=Han}/u.test(body) ? '云岭林场工会2028年工作计划' : 'Mill Lane Choir Plan 2028'}\n${body}`,
  )
const itemsIn = async (body: string): Promise<string[]> => (await read(body)).items

test.each([
  ['一、文体\n1、9月举办棋赛，分组如下：\n象棋、围棋。', ['9 举办棋赛']],
  ['一、文体\n1、9月举办棋赛，设以下几个组：\n象棋、围棋。', ['9 举办棋赛']],
  ['一、文体\n1、9月举办棋赛，分组如下：象棋、围棋。', ['9 举办棋赛，分组如下：象棋、围棋']],
  ['Hold a fair in May, with the following stalls:\ncakes and books.', ['5 Hold a fair']],
  ['一、文体\n（1）9月职工棋赛分组如下：\n象棋、围棋。', ['9 职工棋赛']],
  ['按照3月会议精神，结合实际，提出如下意见：', []],
  ['为办好9月的棋赛，特制定方案如下：', []],
])('work that introduces a list is read: %j', async (body, items) =>
  expect(await itemsIn(body)).toEqual(items),
)

test.each([
  ['## Rehearsing (April to May)\n- Learn the parts\n## Other\n- Tidy the store', ['4,5 Learn the parts']],
  ['## April – May: Rehearsing\n- Learn the parts', ['4,5 Learn the parts']],
  [
    'Rehearsing: April – May\n- Learn the parts\nTouring: June\n1. Book the coach\nThanks to all.',
    ['4,5 Learn the parts', '6 Book the coach'],
  ],
  ['一、摸清底数（4月—5月）\n1、走访各林区。\n二、其他\n1、整理档案。', ['4,5 走访各林区']],
  ['## 4月：起步\n- 走访各林区', ['4 走访各林区']],
  ['Approved: March 2028\n- Mend the robes', []],
  ['一、举办棋赛（9月）\n1、各林区组队。', ['9 举办棋赛（9月）']],
  ['## Summer concert: 9 June\n- Black shirts', ['6 Summer concert']],
])('a list takes the months of its heading: %j', async (body, items) =>
  expect(await itemsIn(body)).toEqual(items),
)

test('a day in digits after a list number dates its entry', async () =>
  expect(await itemsIn('一、活动安排\n1、4.12 植树\n2、9.20棋赛\n3、2.5公里健步走')).toEqual([
    '4 植树',
    '9 棋赛',
  ]))

describe('a heading that names a report', () => {
  test.each(['一、打磨述职报告', '一、上交工作总结', '一、慰问\n二、公示2027年经费报告', '一、核对会员数据'])(
    '%j heads planned work',
    async (heading) =>
      expect(await itemsIn(`${heading}\n1.6月份起草提纲。\n三、其他`)).toEqual(['6 起草提纲']),
  )
  test('gives no item if it may head either', async () =>
    expect((await read('一、摸清基本情况\n1.6月份走访林区。')).items).toEqual([]))
})

test.each([
  ['组织伐木比武。这场较量定于5月举行。', ['5 组织伐木比武']],
  ['组织护林员体检。体检安排在5月。', ['5 组织护林员体检']],
  ['组织伐木比武。决赛于5月进行。', ['5 组织伐木比武。决赛于5月进行']],
  ['更换宿舍门窗。全部施工争取5月收尾。', ['5 更换宿舍门窗。全部施工争取5月收尾']],
  ['办好书屋。职工运动会于5月举行。', ['5 职工运动会于5月举行']],
  ['Mend the robes. We hope to start in May.', ['5 Mend the robes. We hope to start in May']],
  ['Plan a coach tour. The tour will take place in May.', ['5 Plan a coach tour']],
])('a sentence that only says when dates the one before, whatever its subject: %s', async (body, items) =>
  expect(await itemsIn(body)).toEqual(items),
)

test.each([
  'Date\tSection\tDescription\n3 May\tAltos\tSort the music',
  'Date\tArea\tDetails\n3 May\tTraining\tSort the music',
])('the column that says what is done holds the tasks: %j', async (body) =>
  expect(await itemsIn(body)).toEqual(['5 Sort the music']),
)

test.each([
  [
    '项次|巡查点位|时段|次数|1|防火道巡查|4月|2次|2|苗圃巡查|3|库房巡查|9月',
    ['4 防火道巡查', '苗圃巡查', '9 库房巡查'],
  ],
  [
    'Ref|Chore|Window|Notes|1|Tune the piano|April|Twice|2|Sort the music|May|3|Air the robes|June',
    ['4 Tune the piano', '5 Sort the music', '6 Air the robes'],
  ],
  [
    '巡查点位|时间|次数|防火道巡查|4月|2次|苗圃巡查|5月|库房巡查|9月|1次',
    ['4 防火道巡查', '5 苗圃巡查', '9 库房巡查'],
  ],
])('a table copied one cell to a line is found by its shape: %s', async (cells, items) =>
  expect(await itemsIn(cells.replaceAll('|', '\n'))).toEqual(items),
)

test.each([
  ['（2028年2月21日—2028年7月7日，共20周）\n4月：棋赛\n5月：体检', '2028-02'],
  ['（本计划自2028年2月起至2028年7月施行）\n4月：棋赛\n5月：体检', '2028-02'],
  ['(Second draft, covering February 2028 to July 2028)\nApril: Recital\nMay: Tour', '2028-02'],
  ['（2027年11月至2027年12月征求意见）\n4月：棋赛\n5月：体检', '2028-01'],
])('dates under the title are the period if they can be: %j', async (body, from) => {
  const { plan, items } = await read(body)
  expect([plan.period.from, items.length]).toEqual([from, 2])
})

test.each(['', '# Choir Plan 2028\n'])(
  'front matter gives the title and no work, above %j',
  async (heading) => {
    const { plan, items, omitted } = await importOf(
      `---\ntitle: "Choir Plan 2028"\ndate: 2027-12-03\n---\n${heading}## Concerts\nMay: Recital`,
    )
    expect(plan).toMatchObject({
      title: 'Choir Plan 2028',
      period: { from: '2028-01' },
      sections: [{ heading: 'Concerts' }],
    })
    expect([items, omitted]).toEqual([['5 Recital'], [{ kind: 'hidden', text: 'date: 2027-12-03' }]])
  },
)
