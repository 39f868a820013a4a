import type { Locator, Page } from 'playwright-core'
import { expect } from 'vitest'
import { download } from './controls.ts'
import type { Name } from './region.ts'
import { Screen } from './screen.ts'

/** The save status, and the notes about this device and its unsynced work. */
export class SyncStatus extends Screen {
  readonly refusedNote = this.root.locator('.plan-refused')
  readonly noOfflineStartNote = new Screen(this.text('离线启动不可用'))
  readonly movedNote = new Screen(this.text('网址可能变了'))
  readonly storageWarning = new Screen(this.text('浏览器可能清除'))
  readonly localText = this.root.getByRole('textbox', { name: '本机上的全文' })
  readonly updateNote = new Screen(this.root.getByRole('status').filter({ hasText: '共拟已更新' }))

  constructor(page: Page) {
    super(page.locator('body'))
  }

  /** Waits until the save status reads so. */
  says(status: string | RegExp): Promise<void> {
    const text = expect.poll(() => this.root.locator('.save-chip').innerText())
    return typeof status === 'string' ? text.toBe(status) : text.toMatch(status)
  }

  warning(text: Name): Locator {
    return this.alert().filter({ hasText: text })
  }

  dismissWarning(): Promise<void> {
    return this.refusedNote.getByRole('button').click()
  }

  /** The content of 导出为文件. */
  async exportUnsynced(): Promise<string> {
    return (await download(this.button('导出为文件'))).toString()
  }
}
