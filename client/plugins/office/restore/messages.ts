import { messages } from '../../../i18n/messages.ts'

export const restoreWords = messages({
  'zh-Hans': {
    title: '从备份恢复',
    searching: '正在查找备份…',
    none: '没有找到备份。请插上存有备份的 U 盘或移动硬盘，再重新查找。',
    noneThere: '那里没有共拟的备份，请检查路径。',
    again: '重新查找',
    elsewhere: '备份在别的地方？',
    elsewhereRemote: '备份在别的地方的，请管理员在服务器上用 gongni restore 恢复。',
    path: '备份文件或文件夹的路径',
    look: '查找',
    comma: '、',
    contents: (time: string, plans: number, members: number) => `${time} · ${plans} 份文档 · ${members} 人`,
    earlier: (count: number) => `其他备份（${count} 份）`,
    unverified: (count: number) => `未通过检查的备份（${count} 份）`,
    choose: '恢复…',
    confirmTitle: '恢复这份备份？',
    checking: '正在检查备份是否完好…',
    consequences:
      '恢复后，正文、意见、表决、进展和成员都回到备份时的样子。已移出的人、已清除的内容不会回来；邀请链接和登录链接要重新生成。现在的数据会另存在数据文件夹里。',
    consequencesEmpty:
      '恢复后，正文、意见、表决、进展和成员都是备份时的样子。邀请链接和登录链接要重新生成。这里没有备份之后的数据，那以后的移出和清除请再做一次。',
    intact: '备份完好。',
    missing: (count: number) => `这份备份缺少 ${count} 个照片或附件，其余完好。`,
    damaged: '这份备份没有通过检查，里面的损坏会一同恢复，有的内容可能打不开。完好的备份都不合用时才选它。',
    alsoMissing: (count: number) => `它还缺少 ${count} 个照片或附件。`,
    confirmDamaged: '连同损坏一起恢复',
    missingHint: '较早的每日备份把照片存在备份文件夹里。还有别的备份盘，请先插上再重新查找。',
    image: '图片',
    confirmPartial: '不要这些文件，恢复',
    unfinished: (places: string) =>
      `${places} 读得太慢，没有查完。备份在那里的，请重新查找，或在下面填写路径。`,
    undoneTitle: '恢复会撤销这些事：',
    unknownUndone: '现在的数据读不全，无法列出恢复会撤销什么。备份之后的移出和清除，请恢复后核对。',
    undone: {
      committee: (name: string, _date: string) => `备份里没有“${name}”，它的全部内容都将撤下`,
      plan: (name: string, date: string) => `${date} 新建的“${name}”不在备份里`,
      adoption: (name: string, date: string) => `${date} 通过的“${name}”将回到未通过`,
      correction: (name: string, date: string) => `${date} 对“${name}”的更正将被撤销`,
    },
    whoAreYou: '恢复后以哪位主席的身份登录？',
    confirm: '恢复',
    restoring: '正在恢复，请不要关闭这一页…',
    failure: {
      invalid: '这份备份有损坏或读不出来，请换一份。现在的数据没有变。',
      'files-missing':
        '这份备份缺少照片或附件。较早的每日备份须连同整个备份文件夹一起使用；也可以改用最新的一份。',
      newer: '这份备份来自更新版本的共拟，请先升级。',
      'no-room': '这台电脑的磁盘空间不够，请清理后再试。现在的数据没有变。',
      expired: '等得太久了，请重新查找并选择备份。',
      'not-replaced': '没有恢复成功，数据没有变。请重新双击“启动共拟”后再试。',
    },
  },
  'zh-Hant': {
    none: '沒有找到備份。請插上存有備份的隨身碟或外接硬碟，再重新尋找。',
    consequences:
      '還原後，正文、意見、表決、進展和成員都回到備份時的樣子。已移出的人、已清除的內容不會回來；邀請連結和登入連結要重新產生。現在的資料會另存在資料夾裡。',
    consequencesEmpty:
      '還原後，正文、意見、表決、進展和成員都是備份時的樣子。邀請連結和登入連結要重新產生。這裡沒有備份之後的資料，那以後的移出和清除請再做一次。',
    undone: {
      committee: (name) => `備份裡沒有「${name}」，它的全部內容都將撤下`,
    },
    failure: { 'not-replaced': '沒有還原成功，資料沒有變。請重新按兩下「启动共拟」後再試。' },
  },
  en: {
    title: 'Restore a backup',
    searching: 'Looking for backups…',
    none: 'No backup was found. Plug in the drive that holds them, and look again.',
    noneThere: 'There is no Gongni backup there. Check the path.',
    again: 'Look again',
    elsewhere: 'Is the backup somewhere else?',
    elsewhereRemote: 'For a backup somewhere else, the operator runs gongni restore on the server.',
    path: 'Path of the backup or its folder',
    look: 'Look',
    comma: ', ',
    contents: (time, plans, members) =>
      `${time} · ${plans} ${plans === 1 ? 'document' : 'documents'} · ${members} ${members === 1 ? 'person' : 'people'}`,
    earlier: (count) => `Other backups (${count})`,
    unverified: (count) => `Unverified backups (${count})`,
    choose: 'Restore…',
    confirmTitle: 'Restore this backup?',
    checking: 'Checking the backup…',
    consequences:
      'Texts, comments, votes, reports and members go back to how they were then. Removed people and erased content do not return, and invitations and sign-in links end. The current data is kept in the data folder.',
    consequencesEmpty:
      'Texts, comments, votes, reports and members will be as they were then. Invitations and sign-in links end. There is no later data here, so repeat any later removal or erasure.',
    intact: 'The backup is intact.',
    missing: (count) => `The backup is intact, but for missing photos or attachments: ${count}.`,
    damaged:
      'This backup failed its check. Its damage is restored too, and some content may not open. Use it only if no good backup will do.',
    alsoMissing: (count) => `It also lacks photos or attachments: ${count}.`,
    confirmDamaged: 'Restore with the damage',
    missingHint:
      'Older daily backups keep them in the backup folder. If you have another backup drive, plug it in and look again.',
    image: 'Image',
    confirmPartial: 'Restore without them',
    unfinished: (places) =>
      `${places} took too long to search. If the backup is there, look again, or give its path below.`,
    undoneTitle: 'Restoring it undoes this:',
    unknownUndone:
      'The current data cannot be read in full, so what the restore would undo is unknown. Check later removals and erasures afterwards.',
    undone: {
      committee: (name) => `The backup lacks “${name}”, so all of it goes`,
      plan: (name, date) => `The backup lacks “${name}”, made on ${date}`,
      adoption: (name, date) => `“${name}”, adopted on ${date}, is no longer adopted`,
      correction: (name, date) => `The correction of ${date} to “${name}” is undone`,
    },
    whoAreYou: 'Which chair signs in afterwards?',
    confirm: 'Restore',
    restoring: 'Restoring. Keep this page open…',
    failure: {
      invalid: 'This backup is damaged or cannot be read. Choose another; the data is unchanged.',
      'files-missing':
        'This backup lacks photos or attachments. An older daily backup needs its whole folder. Or choose the newest.',
      newer: 'This backup is from a newer version of Gongni. Upgrade first.',
      'no-room': 'This computer’s disk is too full. Make room and try again; the data is unchanged.',
      expired: 'That took too long. Look for the backup again.',
      'not-replaced': 'The restore failed and the data is unchanged. Double-click 启动共拟 and try again.',
    },
  },
})
