import { messages } from '../../../i18n/messages.ts'

export const saveWords = messages({
  'zh-Hans': {
    saved: '已保存',
    local: (places: number) => `已存本机·待同步 ${places} 处`,
    offline: (places: number) => (places > 0 ? `离线·待同步 ${places} 处` : '离线'),
    writing: '正在保存…',
    connecting: '正在连接…',
    broken: (places: number) => `未保存 ${places} 处·请勿关闭`,
    refused: (places: number) => (places > 0 ? `未能同步·${places} 处在本机` : '未能同步'),
    savedHint: '已写入服务器硬盘。',
    localHint: '已存在这台设备上，正在送往服务器。',
    offlineHint: '现在没有连上服务器。可以继续写，连上后自动同步。',
    brokenHint:
      '本页现在不能在这台设备上存储（存储出错、空间不足或无痕模式）。请保持页面打开，连上服务器后会保存。',
  },
  'zh-Hant': {
    local: (places: number) => `已存於本機·待同步 ${places} 處`,
    writing: '儲存中…',
    connecting: '連線中…',
    refused: (places: number) => (places > 0 ? `無法同步·${places} 處在本機` : '無法同步'),
    savedHint: '已寫入伺服器硬碟。',
    offlineHint: '目前沒有連上伺服器。可以繼續寫，連線後會自動同步。',
    brokenHint:
      '本頁目前無法在這台裝置上儲存（儲存出錯、空間不足或無痕模式）。請讓頁面開著，連上伺服器後就會儲存。',
  },
  en: {
    saved: 'Saved',
    local: (places: number) => `On this device · ${places} to sync`,
    offline: (places: number) => (places > 0 ? `Offline · ${places} to sync` : 'Offline'),
    writing: 'Saving…',
    connecting: 'Connecting…',
    broken: (places: number) => `${places} not saved · keep open`,
    refused: (places: number) => (places > 0 ? `Not synced · ${places} on this device` : 'Not synced'),
    savedHint: 'On the server’s disk.',
    localHint: 'Stored on this device and on its way to the server.',
    offlineHint: 'The server cannot be reached. Go on writing; it syncs by itself when you are back.',
    brokenHint:
      'This page cannot store anything here (a storage fault, no space, or private mode). Keep it open; it saves when the server is reached.',
  },
})
