/** Who deleted or moved what, and 恢复这处: since the last visit, in history and in conflicts. */
import { expect, test } from 'vitest'
import { readSource } from '#shared/reading/reader/source.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { expectAccessible } from '../harness/axe.ts'
import { testId } from '../harness/ids.ts'
import { fork } from '../harness/merge/replicas.ts'
import { paragraphOf } from '../harness/rawClient.ts'
import { BODY } from '#shared/text/schema.ts'
import { mount, PHONE } from './harness/mount.ts'
import { asChair, storedText } from './harness/setup.ts'

const LINES = [
  '2027年工作计划',
  '总体要求',
  '坚持服务职工。',
  '加强队伍建设。',
  '办好职工书屋。',
  '做好慰问。',
  '未尽事宜另行通知。',
]
const PLAN = LINES.join('\n').replace('总体', '一、总体')

test('[W15] the changes since a visit name who deleted and who moved, and each can be restored', async () => {
  const plan = await mount(PLAN, { role: 'member', ...PHONE })
  const { id, dialog } = plan
  const { doc } = await plan.backend.connect(id, 'chair')
  await plan.remount('/')
  const body = doc.getXmlFragment(BODY)
  doc.transact(() => {
    const moved = body.get(6).clone()
    body.delete(6)
    body.insert(2, [moved])
  })
  body.delete(4, 2)
  await expect.poll(() => storedText(id)).not.toContain('书屋')

  await plan.remount(`/plan/${id}`)
  await plan.click('查看修改')
  await dialog.item('未尽事宜').shows('移动：王敏')
  await dialog.item('职工书屋').shows('删除：王敏')
  await expectAccessible(dialog)
  await dialog.click('恢复连续 2 处')
  await dialog.shows('已恢复')
  await dialog.item('未尽事宜').click('恢复这处')
  await expect.poll(() => plan.editor.lines()).toEqual(LINES)
})

test('[W15] history names who deleted words, and restores them alone as one undo step', async () => {
  const chair = await mount(PLAN)
  const member = await chair.openAs('member')
  await asChair('POST', `/plans/${chair.id}/versions`, { kind: 'named', name: '初稿' })
  await member.replace('加强', '队伍', '')
  await chair.replace('做好', '', '节日')
  await expect.poll(() => storedText(chair.id)).toMatch(/加强建设.*节日慰问/u)
  const { history } = chair
  await history.open()
  await history.version('初稿').click()
  await history.changes.item('节日').shows('撰写：王敏')
  await history.changes.item('加强').shows('删除：李老师')
  await expectAccessible(history)
  await history.changes.item('加强').click('恢复这处')
  await expect.poll(() => member.editor.content()).toMatch(/加强队伍建设.*节日慰问/su)
  await chair.toolbar.button('撤销').click()
  await expect.poll(() => member.editor.content()).toMatch(/加强建设.*节日慰问/su)
})

test('[W15] a deleted paragraph is found in history and restored in its last wording, also from an older version', async () => {
  const chair = await mount(PLAN)
  const { id, history } = chair
  await asChair('POST', `/plans/${id}/versions`, { kind: 'named', name: '初稿' })
  await chair.replace('办好', '职工', '教工')
  await expect.poll(() => storedText(id)).toContain('教工书屋')
  const body = (await chair.backend.connect(id, 'member')).doc.getXmlFragment(BODY)
  body.insert(3, [paragraphOf('举办摄影展。')])
  await expect.poll(() => storedText(id)).toContain('摄影')
  for (const [index, words] of [
    [3, '摄影'],
    [4, '书屋'],
    [4, '慰问'],
    [3, '队伍'],
  ] as const) {
    body.delete(index)
    await expect.poll(() => storedText(id)).not.toContain(words)
  }

  await history.open()
  const { deletions } = history
  await deletions.item('教工书屋').shows('删除：李老师')
  await deletions.button('显示更早的').waitFor()
  await expectAccessible(history)
  await deletions.field('查找删去的文字').fill('摄影')
  await deletions.click('查找')
  await deletions.item('举办摄影展').click('恢复这处')
  await deletions.shows('删去的内容里没有这些字')
  await expect.poll(() => chair.editor.content()).toMatch(/坚持服务职工.*举办摄影展/su)

  await history.version('初稿').click()
  await history.changes.item('职工书屋').shows('办好教工书屋')
  await history.click('恢复连续 3 处')
  await expect
    .poll(async () => (await chair.editor.lines()).filter((line) => !line.includes('摄影')))
    .toEqual(LINES.with(4, '办好教工书屋。'))
})

test('[soak][W15] one clause of a paragraph is restored, and a later figure in it stays', async () => {
  const chair = await mount(`${PLAN}\n举办趣味运动会，邀请退休职工，预计60人参加。`, PHONE)
  await asChair('POST', `/plans/${chair.id}/versions`, { kind: 'named', name: '初稿' })
  await chair.replace('运动会，', '邀请退休职工，', '')
  await chair.replace('预计', '60', '80')
  await expect.poll(() => storedText(chair.id)).toContain('运动会，预计80人')
  const { history } = chair
  await history.open()
  await history.version('初稿').click()
  await history.changes.item('运动会').shows('恢复整段')
  await expectAccessible(history)
  await history.changes.item('运动会').button('恢复这处').first().click()
  await expect.poll(() => storedText(chair.id)).toContain('举办趣味运动会，邀请退休职工，预计80人参加。')
})

test('[W15] restoring words that are now in another paragraph asks first', async () => {
  const chair = await mount(`${PLAN}\n组织职工参观劳模展览。`, PHONE)
  await asChair('POST', `/plans/${chair.id}/versions`, { kind: 'named', name: '初稿' })
  await chair.replace('组织职工', '参观劳模展览', '学习')
  await chair.replace('坚持服务', '', '，参观劳模展览，关心爱护每一位')
  await expect.poll(() => storedText(chair.id)).toMatch(/每一位.*组织职工学习/su)
  const { history } = chair
  await history.open()
  await history.version('初稿').click()
  await history.changes.item('组织职工').click('恢复这处')
  await history.shows('现在在另一段')
  await expect.poll(() => history.root.locator('.change-status.text-warn').count()).toBe(1)
  await expectAccessible(history)
  await history.click('仍然恢复')
  await expect.poll(() => storedText(chair.id)).toContain('组织职工参观劳模展览。')
})

test('[soak] a paragraph that was only renumbered has nothing to restore', async () => {
  const chair = await mount(`${PLAN}\n1、修订章程。\n2、落实提案。`)
  await asChair('POST', `/plans/${chair.id}/versions`, { kind: 'named', name: '初稿' })
  await chair.editor.clickEnd('修订章程')
  await chair.type('', '公开账目。')
  await expect.poll(() => storedText(chair.id)).toMatch(/公开账目.*3、落实/su)
  const { history } = chair
  await history.open()
  await history.version('初稿').click()
  await history.changes.item('落实提案').shows('撰写：王敏')
  await expect.poll(() => history.changes.item('落实提案').button('恢复这处').count()).toBe(0)
})

test('[L7] a conflict names its table row and both authors, also one who deleted', async () => {
  const { front, blocks } = readSource(PLAN, testId)
  for (const [row, texts] of [
    ['项目', '金额'],
    ['文体活动', '8000'],
  ].entries())
    for (const [column, text] of texts.entries())
      blocks.push({ id: testId(), kind: 'cell', text, cell: { table: 0, row, column, header: row === 0 } })
  const source = fork(1)
  writeBlocks(source, front, blocks)
  const chair = await mount(source)
  const member = await chair.openAs('member')
  await member.tab.setOffline(true)
  await member.replace('', '8000', '10000')
  await member.replace('职工', '书屋', '之家')
  await chair.replace('', '8000', '9000')
  await chair.editor.clickEnd('职工书屋')
  await chair.pressTimes('Backspace', 8)
  await chair.status('saved').waitFor()
  expect(await storedText(chair.id)).not.toContain('办')
  await member.tab.setOffline(false)

  const { conflicts } = member
  await conflicts.summary('2 处').click()
  const [figure, deletion] = [conflicts.card('8000'), conflicts.card('之家')]
  await figure.shows('“文体活动”一行，“金额”一列')
  await expect
    .poll(() => figure.labels.allInnerTexts())
    .toEqual(['原文', '王敏的修改（已在正文中）', '您的修改'])
  await expect.poll(() => deletion.labels.allInnerTexts()).toContain('王敏删除（已在正文中）')
  await deletion.click('恢复这处')
  await expect.poll(() => chair.editor.lines()).toContain('办好职工之家。')
})
