import { describe, expect, it } from 'vitest'
import { applyEdit } from '#shared/plan/fields.ts'
import { langOf } from '#shared/plan/lang.ts'
import { newEntry, sentenceOf } from '#shared/writing/fields/entry.ts'
import { type Changes, rewriteEntry } from '#shared/writing/fields/rewrite.ts'

const goal = (text: string, index = 0) => ({ ...newEntry('goal'), text, index })
const item = (text: string) => ({ ...newEntry('monthlyItem', [3]), text })

/** The new text, or the words that are marked for the author. */
function written(entry: ReturnType<typeof newEntry>, changes: Changes): string | string[] {
  const result = rewriteEntry(entry, changes, langOf([entry.text]))
  return result.outcome === 'written'
    ? result.edits.reduce(applyEdit, entry.text)
    : result.marked.map(({ start, end }) => result.text.slice(start, end))
}

type Case = [string, Changes, string | string[]]

describe('setting a field', () => {
  it.each<Case>([
    ['发展新会员。', { budget: '500元', target: '30人' }, '发展新会员（目标：30人；经费：500元）。'],
    [
      '发展新会员（责任人：王芳）',
      { due: '年底', owners: '李红' },
      '发展新会员（完成时限：年底；责任人：李红）',
    ],
    ['发展新会员（目标：30人；负责人：王芳）。', { target: '' }, '发展新会员（负责人：王芳）。'],
    ['发展新会员（负责人：王芳）。', { owners: '' }, '发展新会员。'],
    [
      '发展新会员',
      { target: '很多', due: '学期末', budget: '据实列支' },
      '发展新会员（目标：很多；完成时限：学期末；经费：据实列支）',
    ],
    ['发展新会员（经费：工会300元，行政200元）', { budget: '600元' }, '发展新会员（经费：600元）'],
    ['6月底前慰问职工不少于12人次。', { target: '约20人次', due: '9月底前' }, '9月底前慰问职工约20人次。'],
    [
      '6月底前由王芳负责慰问职工12人次。',
      { owners: '李红、张明' },
      '6月底前由李红、张明负责慰问职工12人次。',
    ],
    ['6月底前由王芳负责慰问职工12人次。', { due: '' }, '由王芳负责慰问职工12人次。'],
    ['6月底前由王芳负责慰问职工12人次。', { owners: '' }, ['王芳']],
    [
      '办讲座4场，由宣传部负责，各科室配合。',
      { owners: '王芳、各科室' },
      '办讲座4场，由王芳负责，各科室配合。',
    ],
    ['慰问职工12人次，经费3000元。', { budget: '约2万元' }, '慰问职工12人次，经费约2万元。'],
    // In the sentence, a limit would be a second goal.
    ['慰问职工12人次，经费3000元。', { budget: '不超过2万元' }, ['3000元']],
    ['发展会员', { what: '发展会员，办讲座4场', target: '30人' }, '发展会员，办讲座4场（目标：30人）'],
    ['新建球场2个，9月前新建浴室3间。', { due: '5月' }, '新建球场2个（完成时限：5月），9月前新建浴室3间。'],
    ['9月前新建球场2个，新建浴室3间。', { due: '5月' }, ['9月前']],
    ['Improve the staff room.', { target: '2 sofas' }, 'Improve the staff room (Target: 2 sofas).'],
    [
      'Recruit at least 20 new members by 30 June.',
      { target: '25 members', due: 'by 1 May' },
      'Recruit 25 members by 1 May.',
    ],
    ['Recruit 20 members by 30 June.', { due: '' }, ['30 June']],
    ['Recruit 20 members. Owner: Tom. Budget: £5.', { owners: '' }, 'Recruit 20 members. Budget: £5.'],
    ['Recruit 20 members. Owner: Tom. Budget: £5.', { budget: '' }, 'Recruit 20 members. Owner: Tom.'],
    ['发展新会员', { budget: '500元；负责人：王芳' }, ['发展新会员']],
  ])('of a goal: %s with %o', (text, changes, expected) => {
    expect(written(goal(text), changes)).toEqual(expected)
  })

  it.each<Case>([
    ['春游', { due: '5月' }, '春游'],
    ['春游', { due: '2028年1月' }, '春游（时间：2028年1月）'],
    ['春游', { due: '全年' }, '春游（时间：全年）'],
    ['春游', { due: '学期末', budget: '待定' }, '春游（时间：学期末；经费：待定）'],
    ['春游', { due: '5月中旬', status: '待定' }, '春游（时间：5月中旬；状态：待定）'],
    ['春游（时间：上午9点；地点：西山）', { due: '4月' }, '春游（时间：上午9点；地点：西山）'],
    ['春游（时间：上午9点）', { due: '4月2日' }, '春游（时间：上午9点；日期：4月2日）'],
    ['9日，春游。', { due: '4月2日' }, ['9日']],
    ['3月9日（周二）春游。', { due: '3月12日' }, '3月12日春游。'],
    ['棋赛，3月2日前报名，3月19日开赛。', { due: '3月4日前' }, '棋赛，3月4日前报名，3月19日开赛。'],
    ['春游，每人50元，共2000元。', { budget: '2500元' }, '春游，每人50元，共2500元。'],
    ['春游，每人50元。', { budget: '2500元' }, '春游，每人50元（经费：2500元）。'],
    ['春游，费用控制在900元以内。', { budget: '1200元' }, ['900元以内']],
    ['春游，费用控制在900元以内。', { budget: '1200元以内' }, '春游，费用控制在1200元以内。'],
    ['春游，路线待定。', { status: '' }, ['待定']],
    [
      '春游（责任领导：罗斌；责任人：何静）',
      { owners: '罗斌、高洁' },
      '春游（责任领导：罗斌；责任人：高洁）',
    ],
    ['春游（责任领导：罗斌；责任人：何静）', { owners: '高洁' }, ['罗斌', '何静']],
    [
      '春游（牵头部门：团委；配合部门：车队）',
      { owners: '文体部、车队' },
      '春游（牵头部门：文体部；配合部门：车队）',
    ],
    ['双周五下午4:20-5:00打太极拳', { frequency: '每天' }, '每天打太极拳'],
    ['每周检查食堂（待定）', { frequency: '每月', status: '' }, '每月检查食堂'],
    ['每周召开一次例会', { frequency: '每月两次' }, ['每周', '一次']],
    ['每月开例会，定在每月第一个周一', { frequency: '每周' }, ['每月']],
    ['每年三月组织植树', { frequency: '每季度' }, ['每年']],
    ['Hold the quiz on 5 March.', { due: 'April' }, ['5 March']],
  ])('of an item under March: %s with %o', (text, changes, expected) => {
    expect(written(item(text), changes)).toEqual(expected)
  })

  it('changes only its own figure or budget among several goals', () => {
    expect(written(goal('举办培训4期，编印简报4期。', 1), { target: '6期', budget: '900元' })).toBe(
      '举办培训4期，编印简报6期（本项经费：900元）。',
    )
  })

  it('names the goals that a closing tail also covers, and where to split', () => {
    expect(rewriteEntry(goal('举办培训4期。编印简报6期。', 1), { owners: '何静' }, 'zh-Hans')).toMatchObject({
      text: '举办培训4期。编印简报6期（负责人：何静）。',
      alsoChanges: ['举办培训4期'],
      splitAt: 7,
    })
  })

  it('shows the sentence without half of a bracket', () => {
    expect(sentenceOf(item('春游（地点：西山；负责人：何静）。'))).toEqual({ start: 0, end: 2 })
  })
})

it('hands over a date that would cost another entry its frequency', () => {
  const entry = newEntry('goal')
  const text = '5月8日举办棋赛，新建浴室7个（频次：每季度），经费2万元。'
  const paragraph = { ...entry, text, block: { ...entry.block, kind: 'paragraph' as const, text } }
  expect(written(paragraph, { due: '2028年1月15日' })).toEqual(['5月8日'])
})
