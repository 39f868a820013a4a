import { readFile } from 'node:fs/promises'
import mammoth from 'mammoth'
import { zipEntry } from '../harness/exporting.ts'
import type { Page } from 'playwright-core'
import { choose, download } from './controls.ts'
import { Dialog } from './dialogs.ts'
import { MaterialsPage } from './materials.ts'
import type { Name } from './region.ts'
import { Screen } from './screen.ts'
import { Shell } from './shell.ts'

export const wordText = async (buffer: Buffer): Promise<string> =>
  (await mammoth.extractRawText({ buffer })).value +
  zipEntry(buffer, 'word/footer1.xml').replace(/<[^>]+>/gu, '')

const wordsOf = (html: string): string => html.replaceAll(/<[^>]+>/gu, '')
const all = (html: string, tag: string): string[] =>
  html.match(new RegExp(`<(${tag})\\b.*?</\\1>`, 'gsu')) ?? []

/** The paragraphs of a Word file before its only table, and the cells of that table. */
export async function readWord(buffer: Buffer): Promise<{ lines: string[]; table: string[][] }> {
  const [before = '', table = ''] = (await mammoth.convertToHtml({ buffer })).value.split('<table>')
  return {
    lines: all(before, String.raw`p|h\d|li`).map(wordsOf),
    table: all(table, 'tr').map((row) => all(row, 't[dh]').map(wordsOf)),
  }
}

/** 提交表决, and the other dialogs of a round. */
export class VoteForm extends Dialog {
  readonly meetingName = this.root.getByRole('textbox', { name: 'Meeting' })
  readonly frozenText = this.root.getByRole('article', { name: '表决文本' })
  readonly preview = this.page.getByRole('article', { name: '预览通过稿' })
  readonly adoptButton = this.button(/确认通过并下载|確認通過並下載|Adopt and download/u)

  /** Such as 在线记名投票. */
  setMethod(label: Name): Promise<void> {
    return this.radio(label).check()
  }

  /** One press casts it. */
  async cast(choice: string): Promise<void> {
    await this.button(choice, { exact: true }).click()
    await this.closed()
  }

  /** Such as `{ 实到: 5, 同意: 4, 反对: 1 }`. */
  async setCounts(counts: Record<string, number>): Promise<void> {
    for (const [name, count] of Object.entries(counts))
      await this.root.getByRole('spinbutton', { name }).fill(String(count))
  }

  setUnanimous(): Promise<void> {
    return this.button(/^(全票通[过過]|Unanimous)$/u).click()
  }

  async setRule(label: string): Promise<void> {
    await this.text('表决规则：').click()
    await choose(this.field('常用规则'), label)
  }

  setMajorityBase(label: string): Promise<void> {
    return choose(this.root.getByRole('combobox', { name: '按谁算' }), label)
  }

  /** Confirms the adoption and returns the Word file. */
  adopt(): Promise<Buffer> {
    return download(this.adoptButton)
  }

  async adoptWithKeys(): Promise<Buffer> {
    const [file] = await Promise.all([
      this.page.waitForEvent('download'),
      this.clickWithKeys('确认通过并下载'),
    ])
    return readFile(await file.path())
  }
}

/** The steps from a draft to an adopted plan and its amendments. */
export class Adoption extends Screen {
  readonly form = new VoteForm(this.page)
  /** Under a step that the server does not have yet. */
  readonly outboxNote = this.page.locator('p.plan-banner')
  readonly shell = new Shell(this.page)
  readonly primaryActions = this.root.locator('.primary:visible')
  readonly nextStep = this.shell.nextStep

  constructor(page: Page) {
    super(page.locator('body'))
  }

  openForm(): Promise<void> {
    return this.shell.startStep(/^(提交表[决決]|Put to vote)$/u)
  }

  /** The same form, on a meeting that has been held. */
  async openRecordForm(): Promise<void> {
    await this.openForm()
    // The default depends on the members, who may still be loading, so the choice is made explicitly.
    await this.form.setMethod(/在线记名投票|Vote online by name/u)
    await this.form.setMethod(/已开会，登记结果|Already held/u)
  }

  /** The latest round's code, from the stage bar's details. */
  async code(): Promise<string> {
    const details = await this.shell.openDetails()
    const code = await details.root.locator('code').first().innerText()
    await this.page.keyboard.press('Escape')
    await details.root.waitFor({ state: 'detached' })
    return code
  }

  /** Completes the open form with a unanimous vote, takes the Word file, and goes back to the text. */
  async recordMeeting(eligible: number): Promise<Buffer> {
    await this.form.setMethod('已开会，登记结果')
    await this.form.setCounts({ 应到: eligible })
    await this.form.setUnanimous()
    const file = await this.form.adopt()
    await new MaterialsPage(this.page).backToText()
    return file
  }

  async vote(choice: string, button = '投票'): Promise<void> {
    await this.shell.startStep(button)
    await this.form.cast(choice)
  }

  async recordPhoneVote(voter: string, choice: string): Promise<void> {
    await this.shell.startStep('登记电话投票')
    await choose(this.field('投票人'), voter)
    await this.form.cast(choice)
  }

  async enterTally(counts: Record<string, number>): Promise<void> {
    await this.shell.startStep('录入票数')
    await this.form.setCounts(counts)
    await this.form.submit()
  }

  async withdraw(reason: string): Promise<void> {
    await this.shell.startStep('撤回表决')
    await this.field('撤回原因').fill(reason)
    await this.form.submit()
  }

  async amend(): Promise<void> {
    await this.shell.startStep(/^修订$/u)
    await this.form.submit()
    await this.shell.stageBar.button('修订对照').waitFor()
  }

  /** What an amendment deletes and inserts. */
  async redline(): Promise<string[]> {
    await this.shell.stageBar.button('修订对照').click()
    await this.form.root.locator('.redline').or(this.form.text('还没有改动')).waitFor()
    const changes = await this.form.root.locator('del, ins').allInnerTexts()
    await this.form.click('关闭')
    return changes
  }

  async downloadAdopted(): Promise<Buffer> {
    const [file] = await Promise.all([this.page.waitForEvent('download'), this.shell.startStep('下载通过稿')])
    return readFile(await file.path())
  }
}
