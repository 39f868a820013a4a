import type { Page } from 'playwright-core'
import { choose } from './controls.ts'
import { Screen } from './screen.ts'
import { Shell } from './shell.ts'

/** The dialogs 复制去润色 and 粘贴修改稿. */
export class Polish extends Screen {
  readonly revisedText = this.field('改好的文字')
  readonly copiedText = this.field('将要复制的内容')
  /** The warnings above the text. */
  readonly note = new Screen(this.page.getByRole('region', { name: '待核实' }))

  constructor(page: Page) {
    super(page.getByRole('dialog'))
  }

  async chooseToCopy(section: string): Promise<void> {
    await new Shell(this.page).act('请人润色')
    await choose(this.root.getByRole('combobox'), section)
  }
}
