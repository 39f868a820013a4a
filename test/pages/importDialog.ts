import type { Locator, Page } from 'playwright-core'
import { Region } from './region.ts'
import { Shell } from './shell.ts'

/** 导入, on the home page or in a plan. */
export class ImportDialog extends Region {
  readonly textbox = this.root.getByRole('textbox', { name: '计划的文字' })
  readonly omissions = new Region(this.root.getByRole('list', { name: '以下内容不会导入' }))

  constructor(page: Page) {
    super(page.getByRole('dialog'))
  }

  open(): Promise<void> {
    if (this.page.url().includes('/plan/')) return new Shell(this.page).act('导入')
    return this.page.getByRole('button', { name: '导入' }).first().click()
  }

  /** Chooses a file on disk, or one with this name and content. */
  chooseFile(file: string | { name: string; buffer: Buffer }): Promise<void> {
    return this.root
      .locator('input[type=file]')
      .setInputFiles(typeof file === 'string' ? file : { ...file, mimeType: '' })
  }

  /** The select for what a table column contains. */
  column(header: string): Locator {
    return this.root.getByRole('combobox', { name: header })
  }

  /** The checkboxes of the plans in a file that has several. */
  plans(summary: string): Locator {
    return this.root.getByRole('checkbox', { name: summary })
  }

  /** Takes what the dialog proposes, which after 导入去年的计划 is next year's draft. */
  accept(): Promise<void> {
    return this.button('导入', { exact: true }).click()
  }

  /** Imports the text as it is. */
  async submit(): Promise<void> {
    await this.button('导入', { exact: true }).click({ trial: true })
    if ((await this.text('原样导入').count()) > 0) await this.text('原样导入').click()
    await this.accept()
  }

  async importText(text: string): Promise<void> {
    await this.open()
    await this.textbox.fill(text)
    await this.text(/识别到 \d+ 节/u).waitFor()
    await this.submit()
  }

  /** From the home page. */
  async importInAnyLanguage(text: string): Promise<void> {
    await this.page
      .getByRole('button', { name: /^(导入|匯入|Import)/u })
      .first()
      .click()
    await this.root.locator('textarea').fill(text)
    await this.button(/^(导入|匯入|Import)$/u).click()
  }

  async importFile(name: string, buffer: Buffer): Promise<void> {
    await this.open()
    await this.chooseFile({ name, buffer })
    await this.submit()
  }
}
