/** A browser that asks before saving may read the blob only after the answer. */
const REVOKE_AFTER_MS = 60_000

/** Saves a file through the browser's download. */
export function saveAsFile(name: string, content: BlobPart, type = 'text/plain;charset=utf-8'): void {
  const url = URL.createObjectURL(new Blob([content], { type }))
  const link = document.createElement('a')
  link.href = url
  link.download = name
  link.click()
  setTimeout(() => URL.revokeObjectURL(url), REVOKE_AFTER_MS)
}

/** Browsers embedded in chat apps, which cannot be relied on to save a blob. */
export const isInAppBrowser = (): boolean =>
  /MicroMessenger|DingTalk|Lark|Feishu|Weibo|AlipayClient| QQ\/| Line\/|; wv\)/u.test(navigator.userAgent)
