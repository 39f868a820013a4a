import { describe, expect, test } from 'vitest'
import { sourceOf } from '#shared/plan/blocks/sourceOf.ts'
import { clutterIn, countedTitle } from '#shared/reading/inputs/clutter.ts'
import { readParts } from '#shared/writing/import/readParts.ts'
import { documentOf } from '#shared/reading/inputs/textToBlocks.ts'
import { SCHOOL_YEAR } from '../../fixtures/plans.ts'
import { testId } from '../../harness/ids.ts'

describe('boilerplate from document-sharing sites', () => {
  test.each([
    '文档为doc格式',
    '本文档为WORD格式，可直接编辑修改',
    '（文档格式：docx）',
    '下载后可编辑',
    '上传时间：2026-01-02',
    '下载量：35',
    '阅读量 356',
    '本文共1230字，预计阅读3分钟',
    '字号：大 中 小 打印',
    '第1页 共3页',
    '【工会工作计划】相关文章：',
    '以下是为大家整理的工会工作计划',
    '更多>>',
    '返回首页',
    '关于我们 | 联系方式 | 版权声明',
  ])('is detected: %s', (line) => expect(clutterIn(line)).toEqual([0]))

  test.each([
    '报送材料为word格式',
    '各小组上交pdf格式的总结',
    '会员免费体检',
    '组织会员下载手机软件',
    '阅读3本书',
    '开展阅读20次活动',
    '公众号阅读量：3000次',
    '更多关心困难职工',
    '返回岗位职工慰问',
    '打印职工名册',
    '热门话题讨论会',
    '制定计划，下面是各部门分工',
    '工会工作计划 篇三：供大家参考',
  ])('does not match real plan text: %s', (line) => expect(clutterIn(line)).toEqual([]))

  test('includes a trailing list of related titles, but not a list with other content', () => {
    const others = '二、安排\n春游\n相关文章：\n1.工会工作计划精选\n2.学校工会工作总结'
    expect(clutterIn(others)).toEqual([2, 3, 4])
    expect(clutterIn(`${others}\n三、经费列入预算。`)).toEqual([2])
  })

  test.each([
    ['工会工作计划（精选3篇）', '（精选3篇）'],
    ['2026年工会工作计划精选5篇', '精选5篇'],
    ['学校工会工作计划范文（5篇）', '（5篇）'],
    ['1、撰写工作总结（5篇）', undefined],
    ['撰写论文（5篇）', undefined],
    ['工会工作计划大全', undefined],
  ])('includes a count suffix on the title: %s', (title, words) => {
    expect(countedTitle(`\n${title}\n一、目标`)?.words).toBe(words)
  })

  test('is stripped from the title only on request', () => {
    const text = '工会工作计划（精选3篇）\n一、目标\n1、新发展会员20名。'
    const title = (withoutClutter: boolean) => readParts(documentOf(text), testId, withoutClutter)
    expect(title(false)).toMatchObject({
      clutter: ['（精选3篇）'],
      parts: [{ plan: { title: '工会工作计划（精选3篇）' } }],
    })
    expect(title(true).parts[0]?.plan.title).toBe('工会工作计划')
  })
})

const BODY = ['一、工作目标', '全年新发展会员20名。', '二、工作要求', '各小组按时报送材料。']

/** The lines that are left of a page. */
function kept(lines: readonly string[]): string[] {
  const clutter = clutterIn(lines.join('\n'))
  return lines.filter((_, at) => !clutter.includes(at))
}

describe('[T1] clutter is recognised by its kind and its place', () => {
  const TITLE = '青禾中学工会2027年工作计划'
  test.each([
    ['a menu in one line', ['首页 学校概况 党群工作 招生信息']],
    ['a menu with one entry to a line', ['网站首页', '学校概况', '通知公告', '工会园地']],
    ['a banner above a breadcrumb', ['青禾中学欢迎您', '当前位置：首页 > 工会园地']],
    ['the title above a byline', [TITLE, '作者：管理员 来源：校办', '2027-01-04']],
    ['a page title that differs a little', ['2027年工会工作计划_青禾中学', '2027-01-04 09:12:40']],
    ['the same title twice', [TITLE]],
    ['a library’s details', ['· 格式：DOCX', '· 大小：33 KB', '· 页数：5页', '立即下载', '1 / 5']],
    ['a library’s terms', ['1.本站所有资源均由用户上传。', '2.文档如无法打开，请联系客服申请退款。']],
    ['Traditional characters', ['設為首頁 | 加入收藏 | 聯繫我們']],
    ['English', ['Skip to main content', 'Home | About us | Contact us']],
  ])('removes %s', (_, head) => expect(kept([...head, TITLE, ...BODY])).toEqual([TITLE, ...BODY]))

  test('removes a footer, but not the signature or contact above it', () => {
    const own = [TITLE, ...BODY, '联系电话：5550123', '青禾中学工会', '日期：2027-01-04']
    const footer = ['【打印本页】【关闭窗口】', '版权所有 青禾中学', '地址：青禾路1号', '某ICP备000号']
    expect(kept([...own, ...footer])).toEqual(own)
  })

  test.each([
    '时间：2027年3月8日',
    '来源：工会经费',
    '制作入会二维码，扫一扫即可登记',
    '本站现有职工32人。',
    '组建公众号小编队伍',
    '组织学习相关文章',
    '推荐阅读：',
    '征文字数1500左右',
    '免责声明：参加登山者须身体健康。',
    '报名网址：https://example.org/form',
    '附件：报名表.docx',
    '序号 | 事项 | 联系方式',
    '9月 注册',
    '联系我们',
    '现将计划印发，供大家参考。',
    `${TITLE}如下：`,
  ])('keeps %s at the start, in the middle and at the end', (line) => {
    for (const at of [0, 2, 4]) {
      const lines = [TITLE, ...BODY.toSpliced(at, 0, line)]
      expect(kept(lines)).toEqual(lines)
    }
  })
})

/** The parsed content of a text, without positions. */
function parsedContent(text: string, withoutClutter: boolean) {
  return readParts(documentOf(text), testId, withoutClutter).parts.map(({ plan, front, blocks }) => ({
    source: sourceOf({ ...front, title: null }, blocks),
    title: plan.title,
    sections: plan.sections.map(({ heading, level }) => `${level} ${heading}`),
    goals: plan.goals.map(({ metric, value, unit }) => [metric, value, unit]),
    items: plan.monthly.map(({ task, months, part, owner }) => [task, months, part, owner]),
  }))
}

describe('[T1] web page boilerplate does not change how a plan is read', () => {
  const MONTHS = `工会工作计划 篇1\n九月份\n制定计划\n庆祝教师节\n十月份\n教工登山\n工会工作计划 篇2\n一、安排\n三月份：\n1、庆祝妇女节\n2、教工趣味运动会\n四月份：\n1、春游\n2、植树\n2月：制定计划。\n3月：慰问。`
  const TABLE = '工作计划\n| 时间 | 内容 |\n| 2月 | 制定计划 |\n| 3月 | 庆祝妇女节 |\n| 4月 | 春游 |'
  test.each([
    // A line between a month heading and its tasks would detach the part of the month (下旬) from them.
    ['a school year plan', SCHOOL_YEAR.replace('四月下旬', '四月份')],
    ['several plans', MONTHS],
    ['rows of a table', TABLE],
  ])('at any line of %s', (_, text) => {
    const lines = text.split('\n')
    for (const clutter of ['点击下载文档', '　本文来自范文网，转载请注明出处\n'])
      for (let at = 1; at < lines.length; at++) {
        const whole = [...lines.slice(0, at), clutter, ...lines.slice(at)].join('\n')
        const [kept, clean] = [parsedContent(whole, false), parsedContent(whole, true)]
        expect(kept.map(({ source: _source, ...content }) => content)).toEqual(
          clean.map(({ source: _source, ...content }) => content),
        )
        // The parts' sources omit the line break between them.
        expect(kept.map(({ source }) => source).join('\n')).toBe(whole)
      }
  })
})

test('[T1] boilerplate after a heading such as 四月下旬 does not change its tasks’ dates', () => {
  const text =
    '工会工作计划\n一、安排\n四月下旬：\n来源：某某网\n1、教工春游\n点击下载\n2、读书会\n五月份：\n更新时间：2026-01-02\n1、运动会'
  const clean = parsedContent(text, true)
  expect(clean[0]?.items).toEqual([
    ['教工春游', [4], 'late', null],
    ['读书会', [4], 'late', null],
    ['运动会', [5], null, null],
  ])
  expect(parsedContent(text, false)[0]?.items).toEqual(clean[0]?.items)
})
