export const EXPIRED =
  '下载链接已失效，请回到计划重新导出。\nThis download link has expired. Export the plan again.\n'

/** RFC 6266, with an ASCII name for clients that ignore `filename*`. */
export function attachment(name: string, format: string): string {
  const encoded = encodeURIComponent(name).replace(/['()]/gu, (char) => `%${char.charCodeAt(0).toString(16)}`)
  return `attachment; filename="plan.${format}"; filename*=UTF-8''${encoded}`
}
