import { messages } from '../../../i18n/messages.ts'

export const serverWords = messages({
  'zh-Hans': {
    behindRecord: (server: string) =>
      `服务器认为今天是 ${server}，可记录里已有更晚的日期。请把运行共拟的那台电脑的时间调准。`,
    serverWrong: (server: string) =>
      `服务器认为今天是 ${server}，和大家的设备都不一样。请把运行共拟的那台电脑的时间调准。`,
    differs: (server: string, device: string) =>
      `服务器的日期是 ${server}，这台设备是 ${device}。请把不准的一边调准。`,
    dateIsRight: '这个日期没错',
    backups: '备份',
    lastBackup: (days: number, date: string) =>
      `最近一次完好的备份：${days === 0 ? '不到一天前' : `${days} 天前`}（${date}）。`,
    copyFailed: (date: string | null) =>
      `另存的一份没有成功${date === null ? '' : `（上次成功是 ${date}）`}：`,
    unverified: (date: string) => `${date} 的数据仍已存了一份，标为“未通过检查”。`,
    replaced:
      '服务器的数据文件被别的程序替换或删除了，已停止保存。新的修改先留在这台设备上。请马上告诉管理服务器的同事。',
    noBackup: '还没有完好的备份。',
    daily: '共拟每天自动备份一次。',
    notDaily: '这台服务器不自动备份，由管理员负责。',
    tellOperator: '请告诉管理服务器的同事。',
    failure: {
      'no-room': '磁盘快满了，放不下新的备份。',
      damaged: '数据里发现损坏，以前的备份都还保留着。',
      unwritable: '备份文件夹写不进去，U 盘或移动硬盘可能没插好。',
      missing: '选定的 U 盘或文件夹不在，可能没插上，或插的是别的 U 盘。',
      'too-large': '备份超过 4 GB，FAT32 格式的 U 盘放不下，请改用 exFAT 或 NTFS 格式的。',
      off: '自动备份已关闭。',
    },
  },
  'zh-Hant': {
    behindRecord: (server) =>
      `伺服器認為今天是 ${server}，但紀錄裡已有更晚的日期。請把執行共擬的那部電腦的時間調準。`,
    differs: (server, device) => `伺服器的日期是 ${server}，這部裝置是 ${device}。請把不準的一邊調準。`,
    replaced:
      '伺服器的資料檔被別的程式取代或刪除了，已停止儲存。新的修改先留在這部裝置上。請馬上告訴管理伺服器的同事。',
    notDaily: '這部伺服器不自動備份，由管理員負責。',
    failure: {
      unwritable: '備份資料夾無法寫入，隨身碟或外接硬碟可能沒插好。',
      missing: '選定的隨身碟或資料夾不在，可能沒插上，或插的是別的隨身碟。',
      'too-large': '備份超過 4 GB，FAT32 格式的隨身碟放不下，請改用 exFAT 或 NTFS 格式的。',
    },
  },
  en: {
    behindRecord: (server) =>
      `The server thinks that today is ${server}, but the record has later dates. Set the clock of the computer that runs Gongni.`,
    serverWrong: (server) =>
      `The server thinks that today is ${server}, and people’s devices disagree. Set the clock of the computer that runs Gongni.`,
    differs: (server, device) =>
      `The server’s date is ${server} and this device’s is ${device}. Set the clock that is wrong.`,
    dateIsRight: 'That date is right',
    backups: 'Backups',
    lastBackup: (days, date) =>
      `The last good backup is ${days === 0 ? 'less than a day' : days === 1 ? '1 day' : `${days} days`} old (${date}). `,
    copyFailed: (date) => `The second copy failed${date === null ? '' : ` (it last worked on ${date})`}. `,
    unverified: (date) => `A copy was still saved on ${date}, and is named as unverified. `,
    replaced:
      'Another program has replaced or deleted the server’s data file, and it has stopped saving. New edits stay on this device. Tell whoever looks after the server now.',
    noBackup: 'There is no good backup yet. ',
    daily: 'Gongni makes one every day.',
    notDaily: 'This server makes none by itself; its operator is responsible.',
    tellOperator: 'Tell whoever looks after the server.',
    failure: {
      'no-room': 'The disk is too full for a new one. ',
      damaged: 'The data is damaged, and the earlier backups are being kept. ',
      unwritable: 'The backup folder cannot be written; its drive may be unplugged. ',
      missing: 'The chosen folder is not there; its drive may be unplugged, or be another one. ',
      'too-large': 'The backup exceeds 4 GB, the largest file on a FAT32 drive. Use an exFAT or NTFS drive. ',
      off: 'Daily backups are off. ',
    },
  },
})
