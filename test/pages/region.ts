import type { Locator, Page } from 'playwright-core'

export type Name = string | RegExp

/** The base of page objects: a part of the screen, searched by role, label and text. */
export class Region {
  readonly root: Locator
  readonly page: Page

  constructor(root: Locator) {
    this.root = root
    this.page = root.page()
  }

  button(name: Name, options: { exact?: boolean; pressed?: boolean } = {}): Locator {
    return this.root.getByRole('button', { name, ...options })
  }

  field(label: Name): Locator {
    return this.root.getByLabel(label)
  }

  text(text: Name, options: { exact?: boolean } = {}): Locator {
    return this.root.getByText(text, options)
  }

  alert(): Locator {
    return this.root.getByRole('alert')
  }
}
