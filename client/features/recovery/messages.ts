import { messages } from '../../i18n/messages.ts'

export const recoveryWords = messages({
  'zh-Hans': {
    title: '本机保存的内容',
    stranded:
      '现在这台服务器不认识这台设备：它可能恢复了较早的备份、是新装的，或者丢了数据。您的计划还在本机，请不要清除浏览器数据。恢复过备份的，主席请在服务器上双击“共拟设置”，在“主席进不去了？”下面登录（或运行 gongni chair-link）；其他人请向主席要登录链接。',
    intro:
      '这里是这台设备上的计划，和还没送达的内容。服务器坏了又没有备份时，主席可以用各人设备上保存的恢复文件重建委员会。',
    owner: (committee: string, name: string) => `${committee} · ${name}`,
    empty: '本机没有保存任何计划。',
    unsynced: '有未同步的修改',
    word: '导出 Word',
    noText: '本机没有这份计划的完整正文。',
    noFrozen: '本机的正文与通过时的文本不一致，导出的文件不带校验码。',
    save: '保存恢复文件',
    private: '恢复文件含有正文、内部意见等不公开的内容、姓名和照片，没有加密。请只交给主席，不要发到群里。',
    saved:
      '已交给浏览器保存。如果网址变了，请到新网址导入它；如果是重建委员会，主席之后会给您一个登录链接，请仍用这个浏览器打开。',
    inApp: '微信等应用里可能保存不了文件，而换一个浏览器就看不到这些内容。请不要清除它的数据，并告诉主席。',
    ask: '申请进入现在的服务器',
    offer: '没有备份？用成员设备上的内容恢复',
    formTitle: '用成员的设备恢复',
    formIntro:
      '请各位成员在平时用的浏览器里打开共拟，在“本机保存的内容”里保存恢复文件。文件越全，找回的越多；恢复只能做一次。',
    choose: '选择恢复文件',
    addOwn: (name: string) => `加入本机的内容（${name}）`,
    remove: '去掉',
    checking: '正在检查…',
    documents: '文档',
    chair: '您是哪位',
    accept: '我知道上面列出的记录不会恢复',
    recover: '恢复委员会',
    recoveredTitle: '从设备恢复',
    recoveredBy: (date: string, name: string) => `${date}，${name}用成员设备上的内容恢复了本委员会。`,
    operator: '管理员',
    steps: { network: '让大家连得上', backup: '做好备份', links: '请大家回来' },
    reachable: (url: string) =>
      `大家的地址是 ${url}。它和原来不一样的话，各人设备上未同步的内容不会自动送达。`,
    localOnly: '现在的链接只能在这台电脑上打开。请管理员先把共拟开放给单位的网络，再发链接。',
    backedUp: '恢复出的数据已经备份。',
    noBackup: '还没有备份，请告诉管理员。',
    secondCopy: '请再选一个 U 盘或移动硬盘存第二份备份。',
  },
  'zh-Hant': {
    intro:
      '這裡是這部裝置上的計劃，和還沒送達的內容。伺服器壞了又沒有備份時，主席可以用各人裝置上儲存的恢復檔案重建委員會。',
    empty: '本機沒有儲存任何計劃。',
    noText: '本機沒有這份計劃的完整正文。',
    noFrozen: '本機的正文與通過時的文本不一致，匯出的檔案不帶校驗碼。',
    save: '儲存恢復檔案',
    private: '恢復檔案含有正文、內部意見等不公開的內容、姓名和照片，沒有加密。請只交給主席，不要發到群組裡。',
    inApp:
      '微信等應用程式裡可能儲存不了檔案，而換一個瀏覽器就看不到這些內容。請不要清除它的資料，並告訴主席。',
    offer: '沒有備份？用成員裝置上的內容恢復',
    formTitle: '用成員的裝置恢復',
    formIntro:
      '請各位成員在平時用的瀏覽器裡開啟共擬，在「本機儲存的內容」裡儲存恢復檔案。檔案越全，找回的越多；恢復只能做一次。',
    choose: '選擇恢復檔案',
    accept: '我知道上面列出的記錄不會恢復',
    recover: '恢復委員會',
    recoveredTitle: '從裝置恢復',
    recoveredBy: (date: string, name: string) => `${date}，${name}用成員裝置上的內容恢復了本委員會。`,
  },
  en: {
    title: 'Saved on this device',
    stranded:
      'This server does not know this device. It may have restored an earlier backup, be new, or have lost its data. Your plans are still here, so do not clear the browser’s data. After a restore, the chair signs in on the server, in 共拟设置 under “主席进不去了？” or with gongni chair-link, and sends the others a login link.',
    intro:
      'These are the plans on this device, and the work that has not arrived. If the server is lost without a backup, the chair can rebuild the committee from its members’ recovery files.',
    owner: (committee: string, name: string) => `${committee} · ${name}`,
    empty: 'This device holds no plans.',
    unsynced: 'has unsynced edits',
    word: 'Export Word',
    noText: 'This device does not have this plan’s whole text.',
    noFrozen: 'This device’s text is not the adopted one, so the exported file has no code.',
    save: 'Save a recovery file',
    private:
      'The file holds the texts, private comments, names and photos, unencrypted. Give it only to the chair, and never to a group chat.',
    saved:
      'The browser is saving it. If the address has changed, import it at the new one. After a recovery the chair sends you a login link: open it in this browser.',
    inApp:
      'Apps such as WeChat may not save files, and another browser does not have this content. Do not clear the app’s data, and tell the chair.',
    ask: 'Ask to join this server',
    offer: 'No backup? Recover from members’ devices',
    formTitle: 'Recover from members’ devices',
    formIntro:
      'Each member opens Gongni in their usual browser and saves a recovery file under “Saved on this device”. More files recover more, and you can recover only once.',
    choose: 'Choose recovery files',
    addOwn: (name: string) => `Add what this device holds (${name})`,
    remove: 'Remove',
    checking: 'Checking…',
    documents: 'Documents',
    chair: 'Who are you?',
    accept: 'I understand that the events listed above are not recovered',
    recover: 'Recover the committee',
    recoveredTitle: 'Recovered from devices',
    recoveredBy: (date: string, name: string) =>
      `On ${date}, ${name} recovered this committee from its members’ devices.`,
    operator: 'the operator',
    steps: { network: 'Let people connect', backup: 'Keep backups', links: 'Bring people back' },
    reachable: (url: string) =>
      `Their address is ${url}. If it was another before, their unsynced work does not arrive by itself.`,
    localOnly:
      'Links open on this computer only. Ask the operator to open Gongni to your network before you send any.',
    backedUp: 'The recovered data has been backed up. ',
    noBackup: 'There is no backup yet. Tell the operator. ',
    secondCopy: 'Choose another drive for a second copy.',
  },
})
