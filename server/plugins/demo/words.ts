/** The demo's own text. `**` marks emphasis. */

export type Language = 'zh' | 'en'
export const isLanguage = (name: string | undefined): name is Language => name === 'zh' || name === 'en'

type Versions = { theirsBy: string; theirs: string; oursBy: string; ours: string }

const zh = {
  tag: 'zh-Hans',
  started: '示例已启动，只在本机运行。按 Ctrl+C 或关闭这个窗口即结束，不留任何数据。',
  title: '共拟示例',
  intro: '两位委员，一份计划。两边都是真正的共拟，可以随便改。',
  steps: ['改一格', '断网', '改同一个数', '联网', '选定'],
  roles: ['主席', '委员'],
  offline: '断网',
  budgets: ['15000元', '8000元', '4000元'],
  newBudget: '6000元',
  editCell: (budget: string) => `在右边的任务表里，双击第3条目标的经费，改成 **${budget}**，按回车。`,
  cellEdited: '只改了一格，左边的**正文**、表上的**合计**和下面的**打印稿**都跟着变了。',
  paper: '打印稿',
  goOffline: '打开两边的**断网**开关，就像两人各自回了家。',
  edit: (from: number, left: number, right: number) =>
    `在第3条目标里，把左边的 ${from} 户改成 **${left}**，右边的改成 **${right}**。`,
  reconnect: '两处修改都只存在各自的设备上。现在关掉两边的**断网**开关。',
  clash: ({ theirsBy, theirs, oursBy, ours }: Versions) =>
    `${theirsBy}写的是 **${theirs}**，${oursBy}写的是 **${ours}**。`,
  plain: (text: string) => `只用通用的协同算法（Yjs），会悄悄合成 **${text}**`,
  nobodyWrote: '，谁也没写过这个数。',
  stop: '。',
  choose: '\n共拟把两个都留着：点**同时修改**，选一个。',
  resolved: '选好了，两边的正文和目标都已一致。还可以答复意见、提交表决，或导出 Word。',
  doIt: '替我做',
  showIt: '打开看看',
  next: '下一步',
  months: '从正文识别的年历',
  restart: '重来',
  otherLanguage: 'English',
  end: '结束示例',
  ended: '示例已结束，数据已清除。可以关闭这一页。',
}

const en: typeof zh = {
  tag: 'en',
  started: 'The demo runs on this computer only. Ctrl+C ends it and removes its data.',
  title: 'Gongni demo',
  intro: 'Two members, one plan. Both sides are the real app: type anywhere.',
  steps: ['Edit a cell', 'Go offline', 'Change one figure', 'Reconnect', 'Choose'],
  roles: ['chair', 'member'],
  offline: 'Offline',
  budgets: ['£1,500', '£800', '£400'],
  newBudget: '£600',
  editCell: (budget) =>
    `In the table on the right, double-click the third goal’s budget, type **${budget}** and press Enter.`,
  cellEdited: 'One cell changed the **text** on the left, the table’s **total** and the **paper** below.',
  paper: 'The printed paper',
  goOffline: 'Turn on both **Offline** switches, as if the two had gone home.',
  edit: (from, left, right) =>
    `In the third goal, change ${from} families to **${left}** on the left, and to **${right}** on the right.`,
  reconnect: 'Each edit is saved only on its own device. Now turn both **Offline** switches off.',
  clash: ({ theirsBy, theirs, oursBy, ours }) =>
    `${theirsBy} wrote **${theirs}** and ${oursBy} wrote **${ours}**. `,
  plain: (text) => `Plain Yjs would silently merge these into **${text}**`,
  nobodyWrote: ', which nobody wrote. ',
  stop: '. ',
  choose: '\nGongni keeps both: click **Conflicting edits** and choose.',
  resolved:
    'Resolved: both have the same text and the same goal. You can also answer a comment, put the plan to a vote or export it to Word.',
  doIt: 'Do it for me',
  showIt: 'Show me',
  next: 'Next',
  months: 'Months read from the text',
  restart: 'Start again',
  otherLanguage: '中文',
  end: 'End the demo',
  ended: 'The demo has ended and its data is gone. You can close this page.',
}

export const WORDS = { zh, en }
