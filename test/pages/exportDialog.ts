import type { Page } from 'playwright-core'
import { download } from './controls.ts'
import { Region } from './region.ts'
import { Shell } from './shell.ts'

/** 导出/打印. */
export class ExportDialog extends Region {
  /** The paginated copy that the browser prints. */
  readonly printCopy = this.page.locator('#print-copy')

  constructor(page: Page) {
    super(page.getByRole('dialog'))
  }

  /** On a phone, show 更多 first. */
  open(): Promise<void> {
    return new Shell(this.page).act('导出/打印')
  }

  /** Expands a collapsed section, such as 更多格式. */
  expand(section: string): Promise<void> {
    return this.root.locator('summary', { hasText: section }).click()
  }

  download(format: string): Promise<Buffer> {
    return download(this.button(format))
  }

  /** In-app browsers get a link instead of a file. */
  downloadByLink(): Promise<Buffer> {
    return download(this.root.getByRole('link', { name: '点此下载' }))
  }
}
