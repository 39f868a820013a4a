import { describe, expect, test } from 'vitest'
import { faultsOf, proofsOf } from '../../harness/proofreading.ts'

/** A Markdown table from rows whose cells are separated by spaces; `_` is an empty cell. */
function table(header: string, ...rows: string[]): string {
  const lines = [header, header.replace(/\S+/gu, '---'), ...rows]
  return lines.map((line) => `| ${line.replaceAll(' ', ' | ').replaceAll('_', '')} |`).join('\n')
}

describe('totals in tables', () => {
  test.each([
    [
      'a column',
      table('序号 项目 金额（元）', '1 春游 12000', '2 慰问 30000', '_ 合计 45000'),
      '45000>42000',
    ],
    ['mixed scales', table('项目 预算', '春游 8,000元', '慰问 1.2万元', '总计 2.5万元'), '2.5>2.0'],
    ['a figure in the label', table('项目 金额', '春游 800', '慰问 700', '合计：1600元 _'), '1600>1500'],
    ['a total above its parts', table('项目 金额', '合计 1000', '春游 800', '慰问 700'), '1000>1500'],
    ['a row', table('项目 上半年 下半年 合计', '春游 300 200 600', '慰问 100 100 200'), '600>500'],
    [
      'a subtotal',
      table('项目 金额', '甲 10', '乙 20', '小计 40', '丙 5', '丁 5', '小计 10', '合计 50'),
      '40>30',
    ],
    ['Traditional characters', table('項目 金額', '春遊 800', '慰問 700', '合計 1400'), '1400>1500'],
    ['English', table('Item Cost', 'Picnic $800', 'Books $700', 'Total $1,400'), '1,400>1,500'],
  ])('are checked for %s', (_, text, fault) => expect(faultsOf(text)).toEqual([`total ${fault}`]))

  test.each([
    ['decimals', table('项目 金额（万元）', '甲 0.1', '乙 0.2', '合计 0.3万元')],
    ['prices and quantities', table('项目 单价 数量 合计', '书 30 10 300', '球 50 2 100', '合计 _ 12 400')],
    [
      'a row that is part of another',
      table('项目 金额', '慰问 900', '其中：春节 500', '春游 100', '合计 1000'),
    ],
    [
      'groups above their rows',
      table('序号 项目 金额', '一 文体 30', '1 甲 10', '2 乙 20', '二 慰问 5', '_ 合计 35'),
    ],
    [
      'income and spending',
      table('项目 金额', '会费 10', '拨款 20', '收入合计 30', '甲 4', '乙 5', '支出合计 9'),
    ],
    ['an amount that is still open', table('项目 金额', '甲 10', '乙 20', '丙 待定', '合计 50')],
  ])('are accepted with %s', (_, text) => expect(faultsOf(text)).toEqual([]))
})

describe('totals in prose', () => {
  test.each([
    ['文体活动20000元，慰问12000元，培训10000元，合计45000元。', '45000>42000'],
    ['全年预算5万元，其中文体活动2万元，慰问1.5万元，培训1万元。', '5>4.5'],
    ['经费共8000元，其中奖品5000元，场地4000元等。', '8000>9000'],
    ['现有会员85人，其中男会员40人，女会员43人。', '85>83'],
    ['上半年培训30人，下半年培训40人，共计80人。', '80>70'],
    ['一、经费预算\n1、春游：6000元。\n2、慰问：每人200元，共4000元。\n合计：11000元。', '11000>10000'],
    ['全年预算共9000元，具体如下：\n1、春游6000元；\n2、读书会2000元。', '9000>8000'],
    ['预算共计5000元：图书2000元、球拍1500元、奖品1000元。', '5000>4500'],
    ['全年预算6万元。其中，慰问3万元，文体4万元。', '6>7'],
    ['图书（3000元）、球拍（1000元），以上共需经费5000元。', '5000>4000'],
    ['文体活动两万元，慰问一万元，合计四万元。', '四万>30000'],
    ['举办培训10场，其中上半年4场，下半年5场。', '10>9'],
    ['慰问占40%，文体占65%，合计100%。', '100'],
    ['春遊6000元，慰問4000元，總計9000元。', '9000>10000'],
  ])('are checked: %s', (text, fault) => expect(faultsOf(text)).toEqual([`total ${fault}`]))

  test.each([
    '文体活动2万元，慰问12000元，合计3.2万元。',
    '文体活动20300元，慰问22000元，合计4.2万元。',
    '全年预算5万元，其中培训1万元，慰问1万元。',
    '全年预算5万元，其中培训2万元，慰问1.5万元，春游1万元，其余机动。',
    '现有会员85人，其中党员50人，女会员43人。',
    '春游5000元（原定4000元），慰问3000元，合计8000元。',
    '一等奖500元，二等奖300元，共计2000元。',
    '每人200元，另租车1000元，合计9000元。',
    '去年支出3万元。今年春游6000元，慰问4000元，合计1万元。',
    '预算1万元，其中文体6000元（含奖品2000元），慰问4000元。',
    '1、春游6000元。\n2、读书会2000元。\n3、运动会共计5000元。',
  ])('are accepted: %s', (text) => expect(faultsOf(text)).toEqual([]))

  test('show their arithmetic', () => {
    expect(proofsOf('图书600元，球拍300元，合计1000元。')[0]?.detail).toBe('600 + 300 = 900')
  })
})

describe('days', () => {
  test.each([
    ['4月31日前报名。', 'no-such-day 4月31日>4月30日'],
    ['2月29日召开会议。', 'no-such-day 2月29日>2月28日'],
    ['九月三十一日截止。', 'no-such-day 九月三十一日>九月三十日'],
    ['定于6月28日至31日疗养。', 'no-such-day 6月28日至31日>6月28日至30日'],
    ['截止到2027-11-31。', 'no-such-day 2027-11-31>2027-11-30'],
    ['定于13月5日举行。', 'no-such-day 13月5日'],
    ['The report is due on 31 April.', 'no-such-day 31 April>30 April'],
    ['定于3月8日（星期日）举行。', 'weekday 3月8日（星期日>3月8日（星期一'],
  ])('are checked: %s', (text, fault) => expect(faultsOf(text)).toEqual([fault]))

  test.each([
    '定于2028年2月29日举行。',
    '农历二月三十日举行。',
    '定于3月8日（周一）举行。',
    '去年3月8日（星期日）举行过。',
    '4月31号楼竣工。',
  ])('are accepted: %s', (text) => expect(faultsOf(text)).toEqual([]))
})

describe('numbering within the text', () => {
  test.each([
    ['抓好三件事：一是学习。二是慰问。四是活动。五是总结。', 'numbering 四是>三是 五是>四是'],
    ['一是学习。\n二是慰问。\n二是活动。', 'numbering 二是>三是'],
    ['要求：（1）按时；（3）保质。', 'numbering （3）>（2）'],
    ['第一条 按时参会。\n第三条 不得早退。', 'numbering 第三条>第二条'],
    [table('序号 事项', '1 春游', '2 慰问', '2 体检'), 'numbering 2>3'],
  ])('is checked: %s', (text, fault) => expect(faultsOf(text)).toEqual([fault]))

  test.each(['一是学习。二是慰问。\n另有两点：一是安全，二是节约。', '周三是活动日，统一是基础。'])(
    'is accepted: %s',
    (text) => expect(faultsOf(text)).toEqual([]),
  )
})

describe('totals in English', () => {
  test.each([
    ['below a list', 'Budget\nSkip hire: £600\nShow: £450\nInsurance: £700\nTotal: £1,850', '1,850>1,750'],
    ['above a list', 'Total budget: $900\n- Picnic $500\n- Books $300', '900>800'],
    ['below months', 'March: Quiz €250\nJune: Fair €1.5k\nTotal cost €1,850', '1,850>1,750'],
    ['after its parts', 'We allow £300 for prizes and £450 for food, a total of £850.', '850>750'],
    [
      'before its parts',
      'We have 900 dollars, made up of 500 dollars for food and 300 dollars for prizes.',
      '900>800',
    ],
    ['in a table', table('Item Cost', 'Picnic €800', 'Books €700', 'Totals €1,400'), '1,400>1,500'],
  ])('are checked %s', (_, text, fault) => expect(faultsOf(text)).toEqual([`total ${fault}`]))

  test.each([
    'Skip hire: £600\nShow: £1.2k\nTotal: £1,800',
    'Skip hire: £600\nShow: $450\nTotal: £1,000',
    'Tickets: £5 each\nShow: £450\nTotal: £700',
    'Total budget: £2,000, including £300 for prizes and £450 for food.',
  ])('%j is left alone', (text) => expect(faultsOf(text)).toEqual([]))
})
