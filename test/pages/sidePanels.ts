/** The side panels, and the forms that they open. */
import type { Locator, Page } from 'playwright-core'
import { type Name, Region } from './region.ts'
import { Shell } from './shell.ts'

export class SidePanel extends Region {
  constructor(page: Page) {
    super(page.locator('.plan-panel'))
  }

  open(name: Name): Promise<void> {
    return new Shell(this.page).openPanel(name)
  }
}

/** The popover that moves an item, or a month's items, to another month. */
export class MonthPicker extends Region {
  constructor(page: Page) {
    super(page.getByRole('dialog'))
  }

  months(): Locator {
    return this.root.locator('.month-buttons button')
  }

  pick(name: string): Promise<void> {
    return this.button(name, { exact: true }).click()
  }
}

export class CheckPanel extends SidePanel {
  readonly emptyState = this.root.locator('.panel-empty')

  override open(): Promise<void> {
    return super.open(/检查|檢查|Check/u)
  }

  /** The quotation of a finding's block. */
  quote(text: string): Locator {
    return this.root.locator('.check-place', { hasText: text })
  }

  /** The words of every place that is counted, also in collapsed groups. */
  places(): Promise<string[]> {
    return this.root.locator('.check-place:not(.check-budget *)').allTextContents()
  }

  /** A proofreading finding, by its message. */
  proof(message: string): Region {
    return new Region(
      this.root.getByRole('region', { name: '校对' }).getByRole('listitem').filter({ hasText: message }),
    )
  }

  /** Findings of one kind, collapsed under a summary. */
  group(summary: string): Region {
    return new Region(this.root.getByRole('group').filter({ hasText: summary }))
  }
}

/** The fields of a goal or an item. */
export class CorrectionForm extends Region {
  readonly saveButton = this.button('保存')
  readonly cancelButton = this.button('取消')
  readonly focusedInput = this.root.locator('input:focus')
  /** The resulting sentence. */
  readonly sentence = this.root.locator('.fix-outcome .fix-text')
  readonly actions = this.root.locator('.dialog-footer')
  readonly monthButtons = this.root.locator('.month-buttons button')
  readonly pending = this.root.getByRole('checkbox', { name: '待定' })

  constructor(page: Page) {
    super(page.locator('.fix-popup'))
  }

  save(): Promise<void> {
    return this.saveButton.click()
  }

  /** A field, by its name in any language. */
  input(name: 'what' | 'figure' | 'deadline' | 'months' | 'recurrence' | 'owners' | 'amount'): Locator {
    return this.root.locator(`[data-fix=${name}]`)
  }

  /** Enters a field's value, and saves. */
  async correct(name: Parameters<CorrectionForm['input']>[0], words: string): Promise<void> {
    await this.input(name).fill(words)
    await this.save()
  }

  /** Replaces the number of a goal's target, or of an item's budget. */
  async saveValue(value: string): Promise<void> {
    await this.saveButton.waitFor()
    const name = (await this.input('figure').count()) > 0 ? 'figure' : 'amount'
    await this.correct(
      name,
      (await this.input(name).inputValue()).replace(/[\d.一两二三四五六七八九十百万]+/u, value),
    )
  }

  setMonth(name: string, isChosen: boolean): Promise<void> {
    return this.button(name, { exact: true, pressed: !isChosen }).click()
  }
}
