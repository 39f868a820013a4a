import type { Page } from 'playwright-core'

/** Gives the editor a paste of this HTML and text, where its cursor is. */
export const pasteRaw = (page: Page, html: string, plain = ''): Promise<void> =>
  page.locator('.tiptap').evaluate(
    (root, [markup = '', text = '']) => {
      const clipboardData = new DataTransfer()
      if (markup !== '') clipboardData.setData('text/html', markup)
      if (text !== '') clipboardData.setData('text/plain', text)
      root.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
    },
    [html, plain],
  )
