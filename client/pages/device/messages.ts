import { messages } from '../../i18n/messages.ts'

/** Unsent work, and carrying it to another address. */
export const unsentWorkWords = messages({
  'zh-Hans': {
    onlyHere: (list: string) => `只在这台设备上：${list}。`,
    copy: '复制这些文字',
    forget: '不再保留',
    forgetTitle: '不再保留这些内容？',
    forgetBody: (list: string) => `将从这台设备删除：${list}。删除后找不回来；服务器上的内容不受影响。`,
    arrivedTitle: '还差一步',
    arrivedIntro: '您已登录新网址。请导入在旧网址保存的恢复文件，没同步的内容就会送达。',
    movedTitle: '网址变了？',
    movedIntro:
      '浏览器按网址分开存放内容。请先打开旧网址，在这一页保存恢复文件；再在新网址登录，导入这个文件，没同步的内容就会送达。',
    importFile: '导入恢复文件',
    reading: '正在读取…',
    importTitle: '导入这些内容？',
    import: '导入',
    savedAt: (time: string) =>
      `文件保存于 ${time}。修改、意见和填报会以您的名义发出，草稿仍是草稿。请只导入您自己保存的文件。`,
    noWork: '里面没有未同步的内容。导入只会找回服务器丢失的部分。',
    decisions: (count: number) => `另有 ${count} 项处理决定（如解决、采纳）不会导入，请重新操作。`,
    imported: '已导入。请打开计划核对；还没送达的内容列在这一页上。',
    nothingNew: '这个文件里的内容都已经在这里了，没有改动。',
    notYours: (committee: string, name: string) =>
      `这是${committee}${name}的恢复文件，没有导入。只有本人登录后才能导入。`,
    sameName: '如果那就是您，请向主席要原来身份的登录链接。',
    otherCommittee: (committee: string) => `这是您在${committee}的恢复文件。请先切换到那个委员会。`,
  },
  en: {
    onlyHere: (list) => `On this device only (${list}).`,
    copy: 'Copy these words',
    forget: 'Stop keeping',
    forgetTitle: 'Stop keeping this work?',
    forgetBody: (list) => `It is deleted from this device for good (${list}). Nothing on the server changes.`,
    arrivedTitle: 'One more step',
    arrivedIntro:
      'You are signed in at the new address. Import the recovery file that you saved at the old one, which sends what had not synced.',
    movedTitle: 'Has the address changed?',
    movedIntro:
      'A browser keeps its data per address. Open the old address and save a recovery file on this page. Then sign in at the new one and import that file, which sends what had not synced.',
    importFile: 'Import a recovery file',
    reading: 'Reading…',
    importTitle: 'Import this work?',
    import: 'Import',
    savedAt: (time) =>
      `The file was saved on ${time}. Its edits, comments and reports are sent in your name, and drafts stay drafts. Import only a file that you saved yourself.`,
    noWork: 'It has no unsynced work. Importing only brings back what the server has lost.',
    decisions: (count) =>
      `Decisions, such as resolving or accepting, are not imported. Repeat them: ${count}.`,
    imported: 'Imported. Open each plan to check it. What has not arrived yet is listed on this page.',
    nothingNew: 'Everything in this file is already here. Nothing has changed.',
    notYours: (committee, name) =>
      `This is the recovery file of ${name} in ${committee}. It was not imported: only ${name} can do that.`,
    sameName: ' If that is you, ask the chair for a login link for that account.',
    otherCommittee: (committee) =>
      `This is your recovery file for ${committee}. Switch to that committee first.`,
  },
})
