import type { Locator, Page } from 'playwright-core'
import { expect, vi } from 'vitest'
import { Answers } from './answers.ts'
import { Chips } from './chips.ts'
import { focusedText } from './controls.ts'
import { Editor } from './editor.ts'
import { ImportDialog } from './importDialog.ts'
import { type Name, Region } from './region.ts'
import { Screens } from './screens.ts'
import { CheckPanel, CorrectionForm, MonthPicker, SidePanel } from './sidePanels.ts'
import { TaskTable } from './taskTable.ts'
import { Totals } from './totals.ts'
import { BlockHandle, BlockMenu, FindBar, ImageTools, InsertMenu, LinkTools, Toolbar } from './toolbars.ts'

/** The plan screen, in component tests and full-stack journeys alike. */
export class PlanPage extends Screens {
  readonly editor = new Editor(this.page)
  readonly toolbar = new Toolbar(this.page)
  readonly link = new LinkTools(this.page)
  readonly imageTools = new ImageTools(this.page)
  readonly findBar = new FindBar(this.page)
  readonly insertMenu = new InsertMenu(this.page)
  readonly handle = new BlockHandle(this.page)
  readonly blockMenu = new BlockMenu(this.page)
  readonly panel = new SidePanel(this.page)
  readonly table = new TaskTable(this.page)
  readonly totals = new Totals(this.page)
  readonly monthPicker = new MonthPicker(this.page)
  readonly check = new CheckPanel(this.page)
  readonly correction = new CorrectionForm(this.page)
  /** Opens the fields of the entry at the cursor. Its name has their values. */
  readonly chips = new Chips(this.page)
  readonly answers = new Answers(this.page)
  readonly prompts = new Region(this.page.locator('.plan-prompts'))
  /** The line below the text that says where fields are printed, and the same line in a dialog. */
  readonly placement = new Region(this.page.locator('.sheet > .placement-line'))
  readonly placementOffer = new Region(this.page.locator(':is([role=dialog], .materials) .placement-line'))
  readonly paperPreview = this.page.getByRole('article', { name: /打印预览|Print preview/u })
  readonly importDialog = new ImportDialog(this.page)

  readonly header = this.shell.header
  readonly titleField = this.page.getByRole('textbox', { name: '修改计划名称' })
  /** The avatars of the others who have the plan open. */
  readonly people = this.header.root.locator('.people li')
  readonly saveStatus = this.page.locator('.save-chip')
  /** The note that follows a paste or an import. */
  readonly pasteNote = new Region(this.page.locator('.plan-imported'))
  readonly outline = new Region(this.page.getByRole('navigation', { name: '大纲' }))
  readonly currentSection = this.outline.root.locator('[aria-current]')
  /** The element that scrolls the text. */
  readonly scroller = this.page.getByRole('main')

  constructor(page: Page) {
    super(page.locator('body'))
  }

  /** The plan's id, from the address. */
  get id(): string {
    return new URL(this.page.url()).pathname.split('/')[2] ?? ''
  }

  /** The words that a link or a search result highlights in the text. */
  highlighted(): Promise<string> {
    return this.page.evaluate(() => {
      const [range] = CSS.highlights.get('gongni-asked') ?? []
      return range instanceof Range ? range.toString() : ''
    })
  }

  /** Waits until the editor or the table is shown with its controls, and everything is saved. */
  async ready(): Promise<this> {
    await this.editor.root.or(this.table.root).filter({ visible: true }).first().waitFor()
    // The controls load after the editor.
    await this.shell.controls.waitFor({ state: 'attached' })
    await this.status('saved').waitFor({ state: 'attached' })
    return this
  }

  /** The save status, if it is of this kind. */
  status(kind: 'saved' | 'offline' | 'local' | 'refused' | 'broken'): Locator {
    return this.saveStatus.and(this.page.locator(`[data-kind=${kind}]`))
  }

  /** The header's title, which is a button for those who may rename the plan. */
  title(name: string): Locator {
    return this.header.button(name, { exact: true })
  }

  avatar(name: string): Locator {
    return this.header.root.getByTitle(name)
  }

  /** Waits until both pages show the same text, chips and table, and returns the lines. */
  async convergedWith(other: PlanPage): Promise<string[]> {
    for (const { table } of [this, other]) await table.openPanel()
    await vi.waitFor(async () => expect(await this.snapshot()).toEqual(await other.snapshot()), 60_000)
    return this.editor.lines()
  }

  private snapshot(): Promise<unknown[]> {
    const { editor, table } = this
    const widgets = editor.readings().or(editor.monthHeadings())
    return Promise.all([editor.lines(), widgets.allTextContents(), table.cells()])
  }

  /** Types lines with Enter between them. */
  type(...lines: string[]): Promise<void> {
    return this.page.keyboard.type(lines.join('\n'))
  }

  async press(...keys: string[]): Promise<void> {
    for (const key of keys) await this.page.keyboard.press(key)
  }

  async pressTimes(key: string, times: number): Promise<void> {
    for (let count = 0; count < times; count++) await this.page.keyboard.press(key)
  }

  focusedText(): Promise<string> {
    return focusedText(this.page)
  }

  /** Opens the form of the entry at the cursor, from the line menu. */
  async openFieldsAtCursor(): Promise<void> {
    await this.answers.openAtCursor()
    await this.answers.item(/全部[内內]容|all fields/u).click()
  }

  /** Opens the form of the entry whose marked words have this label. */
  async openFields(label: Name): Promise<void> {
    const reading = this.editor.readings(label).first()
    await reading.waitFor({ state: 'attached' })
    // A folded label unfolds with the cursor in its line.
    if (!(await reading.isVisible())) {
      await reading.locator('xpath=ancestor::p').click({ position: { x: 60, y: 12 } })
    }
    await reading.click()
    await this.openFieldsAtCursor()
  }

  /** Opens a reading's form and saves another figure. */
  async correctValue(label: Name, value: string): Promise<void> {
    await this.openFields(label)
    await this.correction.saveValue(value)
  }
}
