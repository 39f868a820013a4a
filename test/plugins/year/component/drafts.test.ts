/** Unsaved scores and reports. `remount` stands in for a reload. */
import { expect, test } from 'vitest'
import { Baseline } from '#shared/record/progress/baseline.ts'
import { backend, mountPath, NARROW } from '../../../component/harness/mount.ts'
import { adopt, post } from '../../../harness/adoption.ts'
import { reported, workKeys, YEAR_PLAN } from '../../../harness/progress.ts'
import { DraftsNote } from '../../../pages/drafts.ts'
import { ProgressPage } from '../../../pages/progress.ts'
import { ScoresPage } from '../../../pages/scores.ts'

async function adopted(text: string, hash = '') {
  const chair = await backend().user('chair')
  const plan = await chair.plan(text)
  await adopt(chair, plan)
  const path = `/plan/${plan}/progress${hash}`
  const mounted = await mountPath(path, NARROW)
  const record = async () => JSON.stringify((await chair.send('GET', `/plans/${plan}/events`)).body)
  return { chair, plan, page: mounted.page, reload: () => mounted.remount(path), record }
}

const SCORED = '职工之家建设方案\n一、组织建设\n1、按期换届（40分）。\n2、台账齐全（60分）。\n'

test('[L12] a score, a deduction and its reason come back unsaved', async () => {
  const { page, reload, record } = await adopted(SCORED, '#scores')
  const sheet = new ScoresPage(page)
  await sheet.input('自评', '按期换届').fill('35')
  await reload()
  await sheet.shows('这是上次填写的内容')
  await sheet.input('自评', '按期换届').press('Enter')
  await sheet.field('自评扣分原因').fill('晚了一个月')
  await reload()
  await expect.poll(() => sheet.field('自评扣分原因').inputValue()).toBe('晚了一个月')
  expect(await sheet.input('自评', '按期换届').inputValue()).toBe('35')
  expect(await record()).not.toContain('score-')
  await sheet.field('自评扣分原因').press('Enter')
  await expect.poll(record).toMatch(/晚了一个月.*"value\\?":35/u)
})

test('[L12] a score that a colleague has entered since is shown, and the typed one is offered', async () => {
  const { plan, page, reload } = await adopted(SCORED, '#scores')
  const sheet = new ScoresPage(page)
  await sheet.input('自评', '按期换届').fill('35')
  const colleague = new ScoresPage(
    (await mountPath(`/plan/${plan}/progress#scores`, { role: 'member' })).page,
  )
  await colleague.enter(colleague.input('自评', '按期换届'), '40')
  await expect.poll(() => sheet.total.textContent()).toContain('自评40')
  await reload()
  await expect
    .poll(() => new DraftsNote(page).lines())
    .toEqual([expect.stringMatching(/^自评：按期换届.* 35$/u)])
  expect(await sheet.input('自评', '按期换届').inputValue()).toBe('40')
})

test('[T6] the Enter that Safari sends after a composition does not save a score', async () => {
  const { page } = await adopted(SCORED, '#scores')
  const sheet = new ScoresPage(page)
  const input = sheet.input('自评', '按期换届')
  await input.fill('40')
  await input.dispatchEvent('keydown', { key: 'Enter', keyCode: 229, isComposing: false })
  await input.pressSequentially('0')
  await sheet.root.getByRole('alert').waitFor()
  expect(await sheet.total.textContent()).toContain('自评–')
})

test('[L12] a report reopens with its words, until a colleague reports the same work', async () => {
  const { chair, plan, page, reload } = await adopted(YEAR_PLAN)
  const [progress, note] = [new ProgressPage(page), new DraftsNote(page)]
  const honour = page.getByRole('dialog').getByRole('textbox', { name: /荣誉/u })
  const openReport = (): Promise<void> => progress.pickFromRowMenu('健步走', /详细填报/u)
  await openReport()
  await honour.fill('区一等奖')
  await reload()
  await expect.poll(() => note.lines()).toEqual([expect.stringMatching(/健步走.* 区一等奖$/u)])
  await openReport()
  expect(await honour.inputValue()).toBe('区一等奖')

  const [work = ''] = workKeys((await chair.send('GET', `/plans/${plan}/baseline`)).as(Baseline), '健步走')
  await post(chair, plan, reported({ work, status: 'done', honour: '区二等奖' }))
  await reload()
  await progress.shows('1 / 7')
  await progress.click('全部')
  await progress.row('健步走').click()
  expect([await honour.inputValue(), await note.lines()]).toEqual([
    '区二等奖',
    [expect.stringContaining('区一等奖')],
  ])
})
