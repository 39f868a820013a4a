import { messages } from '../../../../i18n/messages.ts'

export const noteWords = messages({
  'zh-Hans': {
    unsynced: '这台设备上的修改全部同步后，就可以改用加密地址。',
    details: '查看',
    ready: '这台设备可以改用加密地址了，断网时打开更可靠。',
    move: '改用加密地址',
  },
  'zh-Hant': { details: '檢視' },
  en: {
    unsynced: 'Once the work on this device is synced, it can move to the encrypted address.',
    details: 'Show',
    ready: 'This device can move to the encrypted address, which opens more reliably offline.',
    move: 'Use the encrypted address',
  },
})
