import type { Locator } from 'playwright-core'
import { type Name, Region } from './region.ts'

/** A page, panel or dialog. */
export class Screen extends Region {
  /** Clicks the button with exactly this name. */
  click(name: Name): Promise<void> {
    return this.button(name, { exact: true }).click()
  }

  /** Tabs to the button with exactly this name and presses Enter. */
  async clickWithKeys(name: string): Promise<void> {
    const button = this.root.getByRole('button', { name, exact: true, disabled: false })
    for (let tabs = 0; !(await button.evaluate((element) => element === document.activeElement)); tabs++) {
      if (tabs > 40) throw new Error(`Tab does not reach ${name}`)
      await this.page.keyboard.press('Tab')
    }
    await this.page.keyboard.press('Enter')
  }

  /** Waits until the text is visible. */
  shows(text: Name): Promise<void> {
    return this.text(text).filter({ visible: true }).first().waitFor()
  }

  hyperlink(name: Name): Locator {
    return this.root.getByRole('link', { name })
  }

  heading(name: string): Locator {
    return this.root.getByRole('heading', { name, exact: true })
  }

  checkbox(name: Name): Locator {
    return this.root.getByRole('checkbox', { name })
  }

  radio(name: Name): Locator {
    return this.root.getByRole('radio', { name, exact: true })
  }

  tabButton(name: Name): Locator {
    return this.root.getByRole('tab', { name })
  }

  /** The list item with this text. */
  item(text: Name): Screen {
    return new Screen(this.root.getByRole('listitem').filter({ hasText: text }))
  }

  /** Picks an item of the open menu. */
  pickFromMenu(name: Name): Promise<void> {
    return this.page.getByRole('menuitem', { name }).click()
  }

  /** The pixels by which the content is wider than its box. */
  overflow(): Promise<number> {
    return this.root.evaluate((root) => {
      const box = root === document.body ? document.documentElement : root
      return box.scrollWidth - box.clientWidth
    })
  }
}

/** The height of the lowest of these touch targets. */
export const minHeight = (targets: Locator): Promise<number> =>
  targets.evaluateAll((all) => Math.min(...all.map((one) => one.getBoundingClientRect().height)))

/** The language that applies to an element. */
export const languageOf = (text: Locator): Promise<string | undefined> =>
  text.evaluate((element) => element.closest<HTMLElement>('[lang]')?.lang)
