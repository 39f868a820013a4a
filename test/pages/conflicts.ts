import type { Locator } from 'playwright-core'
import { Dialog } from './dialogs.ts'
import { Screen } from './screen.ts'

/** The versions of one place in the text. */
export class VersionsCard extends Screen {
  /** What the card is about. */
  readonly headings = this.root.locator('> p.strong')
  readonly labels = this.root.locator('dt')
  readonly inserted = this.root.locator('ins')
  readonly deleted = this.root.locator('del')
}

/** 同时修改, and its markers in the text. */
export class ConflictDialog extends Dialog {
  readonly cards = this.root.locator('.review-card')
  readonly markers = this.page.locator('.conflict-marker')

  /** The line after a merge, which opens the dialog. */
  summary(text: string): Locator {
    return this.page.getByRole('button', { name: text })
  }

  openAt(block: Locator): Promise<void> {
    return block.getByRole('button', { name: '同时修改' }).click()
  }

  card(text: string): VersionsCard {
    return new VersionsCard(this.item(text).root)
  }
}

/** 未能提交的修改: edits that the server refused, and that are kept on the device. */
export class SetAsideDialog extends Dialog {
  readonly trigger = this.page.locator('.save-chip-aside')
  readonly labels = this.root.locator('dt')

  /** The trigger, if it shows this count. */
  counting(count: number): Locator {
    return this.page.getByRole('button', { name: `未能提交的修改 ${count}`, includeHidden: true })
  }
}
