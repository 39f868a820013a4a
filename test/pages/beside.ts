import type { Locator, Page } from 'playwright-core'
import { expect } from 'vitest'
import { Thread } from './comments.ts'
import { VersionsCard } from './conflicts.ts'
import { boxOf } from './controls.ts'
import { Screen } from './screen.ts'

/** The cards beside the text: the margin, or a phone's sheet. */
export class Beside extends Screen {
  readonly cards = this.root.locator('[data-card]')
  readonly chosen = new Thread(this.root.locator('[data-chosen=true]'))
  readonly conflict = new VersionsCard(this.chosen.root.locator('.review-card'))
  readonly pointedCards = this.root.locator('[data-pointed=true]')
  readonly pointedWords = this.page.locator('.comment-pointed')
  readonly more = this.root.locator('.comment-margin-more')
  readonly stepper = new Screen(this.page.locator('.comment-stepper'))
  readonly next = this.stepper.button(/^(下一[条則]|Next)$/u)

  constructor(page: Page) {
    super(page.locator('.comments-beside'))
  }

  card(text: string): Locator {
    return this.cards.filter({ hasText: text })
  }

  close(): Promise<void> {
    return this.click('收起这一条')
  }

  /** Waits until the card with this text starts beside the passage's first line. */
  async expectLevel(text: string, passage: Locator): Promise<void> {
    const distance = async () => Math.abs((await boxOf(this.card(text))).y - (await boxOf(passage)).y)
    await expect.poll(distance, { message: text }).toBeLessThan(12)
  }

  /** The number of cards and buttons that reach into the one below. */
  overlaps(): Promise<number> {
    return this.cards.or(this.more).evaluateAll((all) => {
      const boxes = all.map((one) => one.getBoundingClientRect()).toSorted((a, b) => a.top - b.top)
      return boxes.filter(({ bottom }, at) => bottom > (boxes[at + 1]?.top ?? Infinity)).length
    })
  }
}
