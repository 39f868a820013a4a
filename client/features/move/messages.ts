import { messages } from '../../i18n/messages.ts'

/** A planned move to another server. */
export const moveWords = messages({
  'zh-Hans': {
    section: '搬到新网址',
    lead: '想让大家在家也能用，可以把委员会搬到一台租来的服务器上。',
    address: '新网址',
    addressHint: '请填域名，如 plan.example.org，后面不带别的内容。',
    sameAddress: '这就是现在的网址。请填新服务器的。',
    consequence:
      '确认后，这里不再接受任何人的修改，直到您取消搬家。请先准备好新服务器和域名。打开这里的人会看到新网址，并自己登录过去。',
    declare: '开始搬家',

    title: (committee: string) => `${committee}搬到了新网址`,
    visitorTitle: '共拟搬到了新网址',
    readOnly: '这里不再接受修改。已保存的内容都会在新网址上。',
    hasWork: '这台设备上有未同步的内容。请先保存恢复文件，登录新网址后导入它。',
    inApp: '微信等应用里可能保存不了文件。那就请把没同步的文字复制过去：',
    signIn: (name: string) => `以“${name}”的身份登录新网址`,
    notYet: '如果新网址还打不开，说明还没装好，请过一会儿再来这一页。',
    oldServerOff: '连不上原来的服务器，领不了登录链接。请等它开机，或者到新网址申请进入。',
    others: '这台设备上的其他委员会：',
    note: '委员会搬到了新网址，这里不再接受修改。在这里写的内容只留在本机，不会自动同步，要用恢复文件带过去。',
    showWay: '前往新网址',
    badLink:
      '链接已用过或已过期，或者委员会的数据还没搬到这里。请回到上一页再领一个；还是不行，就请主席发一个登录链接。',
    awaited: (from: string) => `您在旧网址（${from}）写的内容还没有送到这里。`,
    goBack: '回旧网址保存恢复文件',
    importSaved: '导入已保存的文件',
    stopAwaiting: '不再提醒',
    stopAwaitingAsk: '不再提醒？',
    stopAwaitingBody: '没有导入或复制过来的内容，只留在这台设备的旧网址下，同事们看不到。',

    chairTitle: '主席要做的事',
    chairSteps: '退出这台电脑上的共拟，把数据文件夹复制到新服务器，再重新启动共拟。在新服务器上运行：',
    folder: '数据文件夹',
    keepRunning: '请让这台电脑继续开着，直到大家都登录了新网址。',
    correct: '改正新网址',
    callOff: '取消搬家',
    callOffAsk: '取消搬家？',
    callOffBody:
      '这里会重新接受修改，没同步的内容会自动同步。如果已经有人在新网址写过内容，那些内容不会回到这里。以后再搬，要重新复制数据文件夹。',
  },
  en: {
    section: 'Move to a new address',
    lead: 'To let everybody work from home, move the committee to a rented server.',
    address: 'New address',
    addressHint: 'Enter a domain such as plan.example.org, with nothing after it.',
    sameAddress: 'That is the present address. Enter the new server’s.',
    consequence:
      'From then on this server takes nobody’s edits, until you call the move off. So have the new server and its domain ready first. Whoever opens this address is told the new one, and signs in there without your help.',
    declare: 'Start the move',

    title: (committee) => `${committee} has a new address`,
    visitorTitle: 'Gongni has a new address',
    readOnly: 'This address takes no more edits. Everything that was saved goes to the new one.',
    hasWork:
      'This device has work that has not synced. Save a recovery file first, and import it once you have signed in at the new address.',
    inApp: 'Apps such as WeChat may not save files. In that case, copy your unsynced words across from:',
    signIn: (name) => `Sign in there as ${name}`,
    notYet: 'If the new address does not open, it is not ready yet. Come back to this page later.',
    oldServerOff:
      'The old server does not answer, so it cannot make your sign-in link. Wait until it is on, or ask to be let in at the new address.',
    others: 'Other committees on this device:',
    note: 'The committee has a new address, and this one takes no more edits. What you write here stays on this device, until you take it along in a recovery file.',
    showWay: 'Go to the new address',
    badLink:
      'The link is used or expired, or the committee’s data has not arrived here yet. Go back a page for another link. If that fails too, ask the chair for a sign-in link.',
    awaited: (from) => `What you wrote at the old address (${from}) has not arrived here yet.`,
    goBack: 'Go back and save a recovery file',
    importSaved: 'Import the saved file',
    stopAwaiting: 'Stop reminding me',
    stopAwaitingAsk: 'Stop reminding you?',
    stopAwaitingBody:
      'Whatever you have not imported or copied across stays at the old address on this device, where no colleague sees it.',

    chairTitle: 'For the chair',
    chairSteps:
      'Stop Gongni on this server, copy its data folder to the new one, and start it again. On the new server, run:',
    folder: 'FOLDER',
    keepRunning: 'Keep this server on until everybody has signed in at the new address.',
    correct: 'Correct the address',
    callOff: 'Call the move off',
    callOffAsk: 'Call the move off?',
    callOffBody:
      'This server takes edits again, and unsynced work syncs by itself. Whatever somebody has already written at the new address does not come back here. To move later, copy the data folder again.',
  },
})
