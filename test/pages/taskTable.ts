import type { Locator, Page } from 'playwright-core'
import { Chips } from './chips.ts'
import { Answers } from './answers.ts'
import { dismiss } from './controls.ts'
import { Dialog } from './dialogs.ts'
import { type Name, Region } from './region.ts'
import { Screen } from './screen.ts'
import { Shell } from './shell.ts'

export type Column = 'title' | 'target' | 'time' | 'owners' | 'budget'

const NAME = /^(任务表|任務表|Table)$/u

export class TaskRow extends Region {
  readonly checkbox = this.root.getByRole('checkbox')
  /** Leads to the row's words in the text. */
  readonly goButton = this.root.locator('[data-cell=go]')
  readonly menuButton = this.root.locator('[data-cell=more]')

  cell(column: Column): Locator {
    return this.root.locator(`[data-cell=${column}]`)
  }

  /** Makes a cell active, or with Shift the corner of a range. */
  select(column: Column, ...modifiers: 'Shift'[]): Promise<void> {
    return this.cell(column).click({ position: { x: 6, y: 10 }, modifiers })
  }

  /** Drags the row by its grip to the upper edge of another. */
  dragAbove(other: TaskRow): Promise<void> {
    return this.root.locator('.task-grip').dragTo(other.root, { targetPosition: { x: 100, y: 4 } })
  }

  /** Opens a cell: with a tap on a phone, and with a double click on a desk. */
  async edit(column: Column): Promise<void> {
    const isTouch = await this.page.evaluate(() => matchMedia('(pointer: coarse)').matches)
    // The middle of a cell may be one of its buttons.
    await this.cell(column)[isTouch ? 'click' : 'dblclick']({ position: { x: 6, y: 10 } })
  }

  /** Types into a cell, and presses Enter. */
  async set(column: Column, words: string): Promise<void> {
    const editor = this.page.locator('.task-editor[data-open=true]')
    await this.edit(column)
    await editor.locator('> input').fill(words)
    await this.page.keyboard.press('Enter')
    await editor.waitFor({ state: 'detached' })
  }

  /** The labels of the answers to its questions. */
  answers(): Promise<string[]> {
    return this.root.locator('[data-action=answer]').allTextContents()
  }

  answer(label: string): Promise<void> {
    return this.button(label, { exact: true }).click()
  }

  async choose(item: Name): Promise<void> {
    await this.menuButton.click()
    await this.page.getByRole('menuitem', { name: item }).click()
  }

  /** Answers the line menu. */
  async setKind(answer: Name): Promise<void> {
    await this.menuButton.click()
    await new Answers(this.page).choose(answer)
  }

  /** Opens the form with all its fields. */
  openFields(): Promise<void> {
    return this.choose(/^(填写全部|填寫全部|All fields)/u)
  }
}

export class TaskGroup extends Region {
  readonly heading = new Region(this.root.locator('.task-group'))
  readonly checkbox = this.heading.root.getByRole('checkbox')
  readonly sum = this.heading.root.locator('.task-sum')

  row(title: string): TaskRow {
    const has = this.page.locator('.task-title', { hasText: title })
    return new TaskRow(this.root.locator('.task-row', { has }))
  }

  titles(): Promise<string[]> {
    return this.root.locator('.task-title').allTextContents()
  }
}

/** What a paste with titles would do. */
export class PastePreview extends Dialog {
  readonly summary = this.root.locator('.dialog-description')

  /** Each row that it asks about, as its title and where it goes. */
  answers(): Promise<string[]> {
    return this.root
      .locator('.paste-question')
      .evaluateAll((rows) =>
        rows.map((row) =>
          ['strong', '.select'].map((part) => row.querySelector(part)?.textContent).join(' → '),
        ),
      )
  }

  async answer(title: string, choice: Name): Promise<void> {
    await this.root.getByRole('combobox', { name: title }).click()
    await this.page.getByRole('option', { name: choice }).click()
  }

  /** The changes to the rows that their titles name. */
  updates(): Promise<string[]> {
    return this.root.locator('.paste-update').allTextContents()
  }

  leftOut(): Promise<string[]> {
    return this.root.locator('.paste-left-out li').allTextContents()
  }
}

/** 任务表, as a tab or as the panel beside the text. */
export class TaskTable extends Screen {
  readonly grid = this.root.getByRole('grid')
  readonly rows = this.root.locator('.task-row')
  readonly total = this.root.locator('.task-total p')
  /** The open cell. */
  readonly editor = new Region(this.root.locator('.task-editor[data-open=true]'))
  readonly input = this.editor.root.locator('> input')
  /** For the selected rows. */
  readonly bar = new Screen(this.root.locator('.task-bar'))
  readonly popover = new Region(this.page.getByRole('dialog'))
  /** What the last command did, as a screen reader hears it. */
  readonly status = this.root.locator('.task-footer [aria-live]')
  readonly warning = this.root.locator('.task-footer [role=alert]')
  readonly deleteQuestion = new Region(this.page.getByRole('alertdialog'))
  readonly pastePreview = new PastePreview(this.page)
  readonly head = this.root.locator('.task-head')
  /** Opens the groupings and 年历. */
  readonly viewButton = this.root.locator('.task-view')
  /** The one count in the head, and the button of the others. */
  readonly count = this.root.locator('.task-open > .quiet')
  readonly otherCounts = this.root.locator('.task-open > .icon')
  readonly tab = new Shell(this.page).tab(NAME)

  constructor(page: Page) {
    super(page.locator('.tasks'))
  }

  async openTab(): Promise<void> {
    await this.tab.click()
    await this.root.waitFor()
  }

  /** A phone has only the tab. */
  async openPanel(): Promise<void> {
    await new Shell(this.page).openPanel(NAME)
    await this.root.waitFor()
  }

  /** Goes back from the tab to the text. */
  showText(): Promise<void> {
    return new Shell(this.page).header.root.getByRole('link').first().click()
  }

  async groupBy(grouping: 'month' | 'owner' | 'section'): Promise<void> {
    await this.viewButton.click()
    await this.pick(this.page.getByRole('menuitemradio').nth(['month', 'owner', 'section'].indexOf(grouping)))
  }

  private async pick(item: Locator): Promise<void> {
    await item.click()
    await this.page.getByRole('menu').waitFor({ state: 'detached' })
  }

  /** Follows one of the counts in the head's menu. */
  async followCount(name: string): Promise<void> {
    await this.otherCounts.click()
    await this.pick(this.page.getByRole('menuitem', { name }))
  }

  /** Waits for a count, in the head or in its menu. */
  async hasCount(name: string): Promise<void> {
    await this.button(name).or(this.otherCounts).first().waitFor()
    if (await this.button(name).isVisible()) return
    await this.otherCounts.click()
    await this.page.getByRole('menuitem', { name }).waitFor()
    await dismiss(this.page, 'menu')
  }

  /** The first row whose title has these words. */
  row(title: string): TaskRow {
    return new TaskRow(
      this.rows.filter({ has: this.page.locator('.task-title', { hasText: title }) }).first(),
    )
  }

  group(name: string): TaskGroup {
    return new TaskGroup(this.root.getByRole('rowgroup', { name, exact: true }))
  }

  /** A note above the rows, such as that of a wrong total. */
  note(words: string): Screen {
    return new Screen(this.root.locator('.task-money', { hasText: words }))
  }

  /** Opens the menu of an undecided sum in its row, and gives an answer. */
  async decideSum(sum: string, answer: string): Promise<void> {
    await this.root.locator('[data-action=sum]').filter({ hasText: sum }).click()
    await this.page.getByRole('menu').getByText(answer, { exact: true }).click()
  }

  /** Answers a sum that no row shows by its chip in the text, and comes back. */
  async decideInText(line: string, answer: string): Promise<void> {
    await this.showText()
    await new Chips(this.page).answer(line, answer)
    await this.openTab()
  }

  groupNames(): Promise<string[]> {
    return this.root.locator('.task-group strong').allTextContents()
  }

  /** Opens a new row by a name such as 添加到4月: at its group's ＋, or from the menu of the empty groups. */
  async startRow(name: string): Promise<void> {
    const [plus, menu] = [this.button(name, { exact: true }), this.root.locator('.task-add')]
    await plus.or(menu).first().waitFor()
    if ((await plus.count()) > 0) return plus.click()
    await menu.click()
    await this.pick(this.page.getByRole('menuitem', { name, exact: true }))
  }

  async add(button: string, title: string): Promise<void> {
    await this.startRow(button)
    await this.input.fill(title)
    await this.page.keyboard.press('Enter')
    await this.row(title).root.waitFor()
  }

  /** Clicks one of the bar's buttons, and a name or a month in its popover. */
  async setSelected(field: 'owner' | 'month', choice: string): Promise<void> {
    await this.bar.root
      .getByRole('button')
      .nth(field === 'owner' ? 0 : 1)
      .click()
    await this.popover.button(choice, { exact: true }).click()
  }

  /** The title of the row that has the focus, and its column. */
  focused(): Promise<string> {
    return this.page.evaluate(() => {
      const cell = document.activeElement?.closest<HTMLElement>('[data-cell]')
      const title = cell?.closest('[data-row]')?.querySelector('.task-title, strong')
      return `${title?.textContent} ${cell?.dataset['cell']}`
    })
  }

  /** The cells of the range, each as its row's title and its column. */
  range(): Promise<string[]> {
    return this.root
      .locator('[data-range]')
      .evaluateAll((cells) =>
        cells.map(
          (cell) =>
            `${cell.parentElement?.querySelector('.task-title')?.textContent} ${cell.dataset['cell']}`,
        ),
      )
  }

  /** Pastes at the focus. Unlike the system clipboard, an event needs no permission and can carry a picture. */
  paste({ text = '', html = '' }: { text?: string; html?: string }): Promise<void> {
    return this.page.evaluate(
      (types) => {
        const clipboardData = new DataTransfer()
        for (const [type, data] of Object.entries(types)) if (data !== '') clipboardData.setData(type, data)
        clipboardData.items.add(new File([''], 'image.png', { type: 'image/png' }))
        const event = new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true })
        document.activeElement?.dispatchEvent(event)
      },
      { 'text/plain': text, 'text/html': html },
    )
  }

  /** Presses the copy or cut shortcut and returns what the page put on the clipboard. */
  async copy(keys = 'ControlOrMeta+c'): Promise<{ text: string; html: string }> {
    const listener = await this.page.evaluateHandle(() => {
      const copied = { text: '', html: '' }
      const stop = new AbortController()
      const record = ({ clipboardData }: ClipboardEvent): void => {
        copied.text = clipboardData?.getData('text/plain') ?? ''
        copied.html = clipboardData?.getData('text/html') ?? ''
      }
      for (const type of ['copy', 'cut'] as const)
        document.addEventListener(type, record, { capture: true, signal: stop.signal })
      return { copied, stop }
    })
    await this.page.keyboard.press(keys)
    return listener.evaluate(({ copied, stop }) => {
      stop.abort()
      return copied
    })
  }

  /** The titles of the ticked rows. */
  ticked(): Promise<string[]> {
    return this.root.locator('.task-row[aria-selected=true] .task-title').allTextContents()
  }

  /** The cells of every row as they are shown. */
  cells(): Promise<string[][]> {
    return this.rows.evaluateAll((rows) =>
      rows.map((row) =>
        Array.from(row.querySelectorAll(':scope > [data-cell]'), (cell) => cell.textContent.trim()),
      ),
    )
  }

  countWithoutOwner(): Promise<number> {
    return this.root.locator('[data-group] [data-cell=owners][data-empty]').count()
  }

  /** Scrolls the tab so that an element is `top` pixels below the top of the screen. */
  scrollTo(target: Locator, top: number): Promise<void> {
    return target.evaluate(
      (element, to) => element.closest('.plan-main')?.scrollBy(0, element.getBoundingClientRect().top - to),
      top,
    )
  }

  /** The computed styles of one element of each kind. */
  styles(): Promise<unknown[]> {
    return this.root.evaluate((table) =>
      ['.task-head button', '.task-group button', '.task-actions button', '.task-row', '.panel-chip'].map(
        (selector) => {
          const element = table.querySelector(selector)
          if (element === null) throw new Error(`the table has no ${selector}`)
          const { color, backgroundColor, borderStyle, margin, padding, fontSize, minHeight } =
            getComputedStyle(element)
          return { selector, color, backgroundColor, borderStyle, margin, padding, fontSize, minHeight }
        },
      ),
    )
  }
}
