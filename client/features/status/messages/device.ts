import { messages } from '../../../i18n/messages.ts'

/** Limits of this browser, and ways to keep a copy of unsynced text. */
export const deviceWords = messages({
  'zh-Hans': {
    notInstalled: '离线启动不可用：浏览器可能不信任此网站的证书，断网时请不要关闭或刷新页面。',
    keepDownload: '如果浏览器提示“不安全的下载”，请在右上角的下载列表里点“保留”。',
    downloadInApp: '如果没有下载，请点右上角“…”选“在浏览器打开”（需重新登录）。',
    mayHaveMoved:
      '好一阵连不上服务器了。如果它只是关机，开机后会自动同步；如果同事能用，网址可能变了：请保存恢复文件，到新网址导入。',
    viewText: '查看全文',
    fullText: '本机上的全文',
    copyHint: '如果无法下载文件，请复制下面的文字，粘贴到别处保存。',
  },
  'zh-Hant': {
    notInstalled: '無法離線啟動：瀏覽器可能不信任此網站的憑證，斷網時請勿關閉或重新整理頁面。',
    viewText: '檢視全文',
  },
  en: {
    notInstalled:
      'The app cannot start offline: the browser may not trust this site’s certificate. Do not close or reload the page while the network is down.',
    keepDownload: 'If the browser blocks an insecure download, choose “Keep” in its list of downloads.',
    downloadInApp: 'If nothing was saved, tap “…” and “Open in Browser” (you will need to sign in again).',
    mayHaveMoved:
      'The server has not answered for a while. If it is only switched off, your work syncs later. If colleagues can reach it, its address may have changed: save a recovery file, and import it at the new one.',
    viewText: 'View text',
    fullText: 'Text on this device',
    copyHint: 'If the download does not work, copy the text below and paste it somewhere safe.',
  },
})
