/** She jots a plan down and puts it right by its chips alone. A colleague changes a figure offline, and it is adopted. */
import { expect, test } from 'vitest'
import { NEW_ANNEX } from '#shared/plan/blocks/block.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import { testId } from '../harness/ids.ts'
import { readWord } from '../pages/adoption.ts'

const { chair, member, open, leave } = await fullStack()
for (const name of ['孙莉', '何建国', '鄭美玲', '黃志偉', 'Priya Nair', 'Dev Patel'])
  await chair.bring('member', name)

const JOURNEYS = [
  {
    locale: 'zh-CN',
    title: '桐湾小学工会2027年工作计划',
    text: `一、工作目标
      1、入会率保持100%
      把午休室建起来
      全年办活动不少于8次
      二、每月安排
      1月
      送年货，每人200，共45人，孙莉
      写春联 何建国 300
      3月
      插花 孙莉 1800
      慰问何建国
      4月
      健步走 老何 900
      带好雨具
      5月
      登山（老何，0.6万）
      6月
      端午慰问，人均100元，孙莉
      7月
      送清凉 孙莉 1200
      9月
      教师节座谈 何建国
      10月
      趣味运动会 何建国 2500
      12月
      年终茶话会 孙莉 800
      三、经费
      经费回拨：30000元
      报刊 700
      办公用品 400`,
    plain: ['带好雨具', '普通文字'],
    offered: ['慰问何建国', '何建国？'],
    rate: ['端午慰问', '另填金额', '4500'],
    empty: ['教师节', '＋ 经费', '600'],
    offline: ['插花', '1,800元', '2100'],
    counts: { 应到: 5 },
    annex: `1|入会率保持100%||||
      2|把午休室建起来||||
      3|全年办活动不少于8次||||
      4|送年货，每人200，共45人|1月|孙莉|9,000|
      5|写春联|1月|何建国|300|
      6|插花|3月|孙莉|2,100|
      7|慰问何建国|3月|何建国||
      8|健步走|4月|何建国|900|
      9|登山|5月|何建国|6,000|
      10|端午慰问，人均100元|6月|孙莉|4,500|
      11|送清凉|7月|孙莉|1,200|
      12|教师节座谈|9月|何建国|600|
      13|趣味运动会|10月|何建国|2,500|
      14|年终茶话会|年终|孙莉|800|
      其他经费（见正文）|1,100|
      合计|29,000|收入30000元；尚余1000元
      收入：经费回拨|30,000|
      正文所列经费：报刊（700元）＋办公用品（400元）＝1100元`,
  },
  {
    locale: 'zh-TW',
    title: '梅溪國小工會2027年工作計劃',
    text: `一、工作目標
      1、會員體檢率達到95%
      把閱覽室整理好
      全年辦講座不少於4場
      二、每月安排
      1月
      發年貨，每人300，共30人，鄭美玲
      尾牙抽獎 黃志偉 2000
      3月
      烘焙課 鄭美玲 1500
      探望黃志偉
      4月
      踏青 黃志偉 1100
      記得帶水
      5月
      羽球賽（黃志偉，0.3萬）
      6月
      端午送粽，人均80元，鄭美玲
      8月
      親子日 鄭美玲 1600
      9月
      敬師茶會 黃志偉
      10月
      登高 黃志偉 700
      12月
      歲末聯歡 鄭美玲 900
      三、經費
      會費收入：26000元
      文具 500
      郵資 200`,
    plain: ['記得帶水', '普通文字'],
    offered: ['探望黃志偉', '黃志偉？'],
    rate: ['端午送粽', '另填金額', '2400'],
    empty: ['敬師茶會', '＋ 經費', '600'],
    offline: ['烘焙課', '1,500元', '1700'],
    counts: { 應到: 5 },
    annex: `1|會員體檢率達到95%||||
      2|把閱覽室整理好||||
      3|全年辦講座不少於4場||||
      4|發年貨，每人300，共30人|1月|鄭美玲|9,000|
      5|尾牙抽獎|1月|黃志偉|2,000|
      6|烘焙課|3月|鄭美玲|1,700|
      7|探望黃志偉|3月|黃志偉||
      8|踏青|4月|黃志偉|1,100|
      9|羽球賽|5月|黃志偉|3,000|
      10|端午送粽，人均80元|6月|鄭美玲|2,400|
      11|親子日|8月|鄭美玲|1,600|
      12|敬師茶會|9月|黃志偉|600|
      13|登高|10月|黃志偉|700|
      14|歲末聯歡|歲末|鄭美玲|900|
      其他經費（見內文）|700|
      合計|23,700|收入26000元；尚餘2300元
      收入：會費收入|26,000|
      內文所列經費：文具（500元）＋郵資（200元）＝700元`,
  },
  {
    locale: 'en-GB',
    title: 'Garden club plan 2027',
    text: `Aims
      - Reach 60 members
      Tidy the pond
      Hold at least 6 talks

      Schedule
      January
      Order seeds, Dev, £75
      Tool audit. Priya
      March
      Seed swap. Priya. £40
      Thank Dev for the fence
      April
      Work day. Dev. £25
      Bring gloves
      May
      Plant fair, Priya and Dev. About £600, hoping to make £900
      July
      Coach trip, 30 seats at £12, Dev to book
      September
      Harvest supper, £8 per head, Priya
      October
      Bulb planting. Dev. £90
      December
      Wreath evening. Priya. £110
      Costs
      Insurance 180
      Water 240
      Income
      Subscriptions 1500`,
    plain: ['Bring gloves', 'Plain text'],
    offered: ['Thank Dev', 'Dev Patel?'],
    rate: ['Harvest supper', 'Another amount', '320'],
    empty: ['Tool audit', '+ Cost', '30'],
    offline: ['Seed swap', '£40', '55'],
    counts: { Eligible: 5, Quorum: 3 },
    annex: `1|Reach 60 members||||
      2|Tidy the pond||||
      3|Hold at least 6 talks||||
      4|Order seeds|January|Dev Patel|75|
      5|Tool audit|January|Priya Nair|30|
      6|Seed swap|March|Priya Nair|55|
      7|Thank Dev for the fence|March|Dev Patel||
      8|Work day|April|Dev Patel|25|
      9|Plant fair, hoping to make £900|May|Priya Nair, Dev Patel|600|Estimate
      10|Coach trip, 30 seats at £12, Dev to book|July|Dev Patel|360|
      11|Harvest supper, £8 per head|September|Priya Nair|320|
      12|Bulb planting|October|Dev Patel|90|
      13|Wreath evening|December|Priya Nair|110|
      Other costs (see the text)|420|
      Total|2,085|Estimate; Income £2,400; £315 left
      Income: Plant fair|900|
      Income: Subscriptions|1,500|
      Costs in the text: Insurance (£180) + Water (£240) = £420`,
  },
] as const

const linesOf = (text: string): string[] => text.split(/\n */u)

test.each(JOURNEYS)(
  '[variant %$] in $locale, the adopted paper has the rows that the chips showed',
  async ({ locale, title, text, plain, offered, rate, empty, offline, counts, annex }) => {
    const { front, blocks } = readSource(title, testId)
    // As the blank template has it.
    const id = await chair.createPlan({ front: { ...front, fields: 'annex', ...NEW_ANNEX }, blocks })
    const desk = await open(chair, id, { locale })
    const { chips, answers, adoption } = desk
    await desk.editor.clickEnd(title)
    await desk.type('', ...linesOf(text), '')
    await chips.open(plain[0], '⋯')
    await answers.choose(plain[1])
    await chips.open(offered[0], offered[1])
    await chips.line(rate[0]).locator('.chip-asks').click()
    await answers.item(rate[1]).click()
    await answers.total.fill(rate[2])
    await desk.press('Enter')
    await chips.set(empty[0], empty[1], empty[2])
    await desk.totals.combine('added')
    await expect.poll(() => chips.dashed()).toEqual([])
    await desk.status('saved').waitFor()

    const phone = await open(member, id, { ...PHONE, locale })
    await phone.restartOffline()
    await phone.chips.set(offline[0], offline[1], offline[2])
    await phone.goOnline()
    await chips.chip(offline[0], offline[1]).waitFor({ state: 'detached' })
    await phone.status('saved').waitFor()
    await leave(phone)

    await adoption.openForm()
    await adoption.form.setMethod(/已开会|已開會|Already held/u)
    await adoption.form.setCounts(counts)
    await adoption.form.setUnanimous()
    const { table } = await readWord(await adoption.form.adopt())
    expect(table.slice(1).map((cells) => cells.join('|'))).toEqual(linesOf(annex))
  },
)
