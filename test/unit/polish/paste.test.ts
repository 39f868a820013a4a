import { describe, expect, test } from 'vitest'
import { POLISH_INSTRUCTIONS } from '#shared/documents/polish/copy.ts'
import { FileInfo } from '#shared/plan/files/file.ts'
import { ownText } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { illustratedDoc } from '../../harness/images.ts'
import { PolishedPlan } from '../../harness/polish.ts'
import { PHOTO } from '../../harness/scheme.ts'

const CARE = `二、职工关爱
全年走访困难职工12户，发放慰问金3,000元。由王敏负责，落实《慰问办法（试行）》。
1、组织体检，男职工30人，女职工20人。
2、办好职工书屋。`
const SOURCE = `云岭中学工会2027年工作计划
一、指导思想
围绕学校中心工作，团结全体教职工，把工会办成大家信得过的家。
${CARE}
三、月程安排
三月份：
1、召开教代会
2、组织植树
四月份：
1、举办运动会
`
const POLISHED = CARE.replace('办好', '用心建好')
const ONE = [['2、办好职工书屋。', '2、用心建好职工书屋。']]

describe('what surrounds the revised text is ignored', () => {
  test.each([
    ['an opener and an offer', `好的，以下是润色后的内容：\n\n${POLISHED}\n\n如需更正式的语气，请告诉我。`],
    ['an opener on the first line', `润色如下：${POLISHED}`],
    ['a colleague', `王主席您好：\n我看了一遍，动得不多\n${POLISHED}\n您看行不行？`],
    ['the instruction', `${POLISH_INSTRUCTIONS['zh-Hans']}\n\n${POLISHED}`],
    ['a code fence', `供参考\n\`\`\`markdown\n${POLISHED}\n\`\`\`\n全文共3段。`],
    [
      'notes after it',
      `${POLISHED}\n\n### 修改说明\n1. 将“办好职工书屋”改为“用心建好职工书屋”。\n2. 保留12户。`,
    ],
    ['notes before it', `**主要改动：**\n- 动词更具体\n- 共改1处\n---\n${POLISHED}`],
    ['Traditional characters', `當然可以！以下是潤飾後的版本：\n${POLISHED}\n修改說明：用詞更精確。`],
    ['English', `Sure! Here is the polished text:\n${POLISHED}\nLet me know if you want it shorter.`],
    ['reasoning', `<think>用户要改12户这一段。</think>\n${POLISHED}\n（内容由AI生成，仅供参考）`],
    [
      'Markdown',
      POLISHED.replace('二、职工关爱', '## **二、职工关爱**')
        .replace('1、', '- ')
        .replace('2、', '2. ')
        .replace('12户', ' **12** 户'),
    ],
    ['Windows line ends and indents', `\ufeff${POLISHED.replaceAll('\n', '\r\n\r\n\u3000\u3000')}`],
    ['the original above it', `【原文】\n${CARE}\n【润色后】\n${POLISHED}`],
    ['no heading', POLISHED.replace(/.*\n/u, '')],
  ])('%s', (_, pasted) => {
    const plan = new PolishedPlan(SOURCE)
    expect(plan.paste(pasted)?.sections).toEqual(['二、职工关爱'])
    expect(plan.changes).toEqual(ONE)
  })
})

test('the copied text comes back without a change, and a second paste adds nothing', () => {
  const plan = new PolishedPlan(SOURCE)
  expect(plan.paste(plan.copy())?.sections).toBeNull()
  expect(plan.threads).toEqual([])
  plan.paste(POLISHED)
  plan.paste(POLISHED)
  expect(plan.changes).toEqual(ONE)
})

test('a new closing paragraph is suggested, and a dropped one is flagged', () => {
  const plan = new PolishedPlan(SOURCE)
  plan.paste(`${CARE.replace(/全年.*\n/u, '')}\n3、开设心理讲座。`)
  expect(plan.flags).toEqual(['12户→', '3,000元→', '王敏→', '《慰问办法（试行）》→'])
  plan.acceptUnflagged()
  expect(plan.text).toBe(SOURCE.replace('书屋。', '书屋。\n3、开设心理讲座。'))
})

test('one pasted paragraph deletes no other', () => {
  const plan = new PolishedPlan(SOURCE)
  plan.paste('认真组织体检，男职工30人，女职工20人。')
  expect(plan.changes).toEqual([['1、组织体检，', '1、认真组织体检，']])
})

test('an item that moves to another month, or whose month changes, is flagged', () => {
  const moved = new PolishedPlan(SOURCE)
  moved.paste(`${SOURCE.replace('2、组织植树\n', '')}2、组织植树`)
  expect(moved.flags).toEqual(['3月→4月'])
  const renamed = new PolishedPlan(SOURCE)
  renamed.paste(SOURCE.replace('四月份：\n1、', '**5月**：\n- ').replace('三月份：\n1、', '3月：'))
  expect(renamed.flags).toEqual(['4月→5月'])
})

test('a heavy rewrite is taken, and other texts are refused', () => {
  const plan = new PolishedPlan(SOURCE)
  for (const other of [
    '红烧肉先焯水，再加冰糖小火慢炖四十分钟。',
    '好的，请把需要润色的文字发给我。',
    '某公司工会工作计划\n一、安全生产\n工会要发动职工查找隐患，开展班组劳动竞赛。\n二、民主管理\n推进厂务公开，签订集体合同。',
  ])
    expect(plan.paste(other)).toBeNull()
  const rewrite = '一、指导思想\n紧扣学校发展大局，广泛凝聚教职工力量，倾力打造值得信赖的温暖家园。'
  expect(plan.paste(rewrite)?.sections).toEqual(['一、指导思想'])
  plan.acceptUnflagged()
  expect(plan.text).toContain(`${rewrite}\n${CARE}`)
})

describe('what plain text cannot carry', () => {
  const RICH =
    '# 工会总结\n## 一、经费\n经费**专款**专用，账目按期公开。\n\n| 项目 | 金额 |\n|---|---|\n| 慰问<br>补助 | 800元 |\n| 春游 | 500元 |\n\n结余转入下期使用。'

  test('a table that did not come back stays, and so does bold type', () => {
    const plan = new PolishedPlan(RICH)
    const before = plan.text
    expect(plan.paste('一、经费\n经费坚持专款专用，账目按期公开。\n结余转入下期使用。')?.keptTables).toBe(1)
    plan.acceptUnflagged()
    expect(plan.text).toBe(before.replace('经费专', '经费坚持专'))
    expect(plan.doc.getXmlFragment('body').toJSON()).toContain('<bold>专款</bold>')
  })

  test('a figure in a table is flagged, with bars or with tabs', () => {
    for (const write of [(plan: PolishedPlan) => plan.copy(), (plan: PolishedPlan) => plan.text]) {
      const plan = new PolishedPlan(RICH)
      plan.paste(write(plan).replace('500', '600'))
      expect(plan.changes).toEqual([['500元', '600元']])
      expect(plan.flags).toEqual(['500元→600元'])
    }
  })

  test('images stay', () => {
    const plan = new PolishedPlan(illustratedDoc(FileInfo.parse({ ...PHOTO, hash: 'a'.repeat(64), size: 1 })))
    expect(plan.paste(plan.copy())).not.toBeNull()
    expect(plan.threads).toEqual([])
  })
})

test.each(['• ', '- '])(
  'a new line that begins with "%s" joins the list, also as its first item',
  (bullet) => {
    const plan = new PolishedPlan(
      '# 工作计划\n## 一、职工关爱\n办好以下实事：\n\n组织体检。\n\n开设讲座。\n## 二、其他\n慰问职工。',
    )
    const tree = readTree(plan.doc)
    const list = JSON.stringify([{ type: 'bulletList', attrs: {} }])
    const body = tree.body.map((node, index) =>
      /体检|讲座/u.test(ownText(node))
        ? { ...node, attrs: { ...node.attrs, list, listItem: `item${index}` } }
        : node,
    )
    writeTree(plan.doc, { ...tree, body })
    plan.paste(
      plan.lines.replace('• 组织', `${bullet}修缮书屋\n$&`).replace('讲座。', `$&\n${bullet}添置球台`),
    )
    plan.acceptUnflagged()
    const items = readTree(plan.doc).body.filter(({ attrs }) => 'list' in attrs)
    expect(items.map(ownText)).toEqual(['修缮书屋', '组织体检。', '开设讲座。', '添置球台'])
  },
)

const withFigures = (item: string, heading: string): string =>
  `# 工作计划\n## 一、职工关爱\n1、组织体检，覆盖${item}。\n2、开设讲座。\n## 二、办好${heading}实事\n慰问职工。`

test('a heading that gets an item’s figure is not taken for that item', () => {
  const plan = new PolishedPlan(withFigures('32,500人', '56万户'))
  const { lines } = plan
  plan.paste(
    new PolishedPlan(withFigures('56万户', '32,500人')).lines.replace('组织体检，', '精心组织体检，并'),
  )
  plan.acceptUnflagged()
  expect(plan.lines.replace('精心', '')).toBe(lines)
})
