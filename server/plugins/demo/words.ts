/** The demo's own text. `**` marks emphasis, and the page fills in the names and figures in braces. */

export type DemoLanguage = 'zh' | 'en'
export const isLanguage = (name: string | undefined): name is DemoLanguage => name === 'zh' || name === 'en'

type Versions = { theirsBy: string; theirs: string; oursBy: string; ours: string }

const zh = {
  tag: 'zh-Hans',
  started: '示例已启动，只在本机运行。按 Ctrl+C 或关闭这个窗口即结束，不留任何数据。',
  title: '共拟示例',
  steps: ['写目标', '提意见', '各改各的，再选定', '通过', '看文件'],
  done: '已完成',
  roles: ['主席的电脑', '委员的手机'],
  offline: '断网',
  show: '查看',
  budgets: ['15000元', '8000元', '4000元'],
  goal: '举办读书会4场，11月底前完成，由唐雨桐负责。',
  comment: '午休室能否每个校区一间？',
  /** The app's own labels. */
  labels: {
    goals: '工作目标',
    send: '发表',
    resolve: '解决',
    conflict: '同时修改',
    keep: '保留',
    use: '采用',
    more: '其他步骤',
    submit: '提交表决',
    held: '已开会，登记结果',
    unanimous: '全票通过',
    look: '下一步：定稿前检查',
    adopt: '确认通过并下载',
    withdraw: '撤回表决',
  },
  prompts: {
    goal: '两个屏幕都是真正的共拟。在{chair}的正文里点第3条目标的末尾，按回车，写：\n**{goal}**',
    row: '请查看{member}的任务表：多了一行，指标、时间和负责人都从您写的句子里读出。\n**{goal}**',
    comment: '在{member}的手机上，点标题**{goals}**右边的气泡按钮，写一句意见，点**{send}**。',
    readMargin: '意见到了{chair}的电脑上，就在那一节旁边。点这张卡片，再点**{resolve}**。',
    readSheet: '意见到了{chair}的电脑上。点那一节标题旁的数字，意见会在正文下方打开，再点**{resolve}**。',
    offline: '两人各自改了同一条，会怎样？先打开{member}的**断网**开关。',
    edit: '在第3条目标里，替{member}把 {from} 户改成 **{memberFigure}**，再替{chair}改成 **{chairFigure}**。',
    reconnect: '断网时的修改只存在那台设备上。现在关掉**断网**开关。',
    choose: '{clash}\n共拟把两个都留着：在{chair}的正文里点**{conflict}**，再点**{keep}**或**{use}**。',
    adopt:
      '两人的正文一致了，委员会也开过会了。替{chair}登记：\n点**{submit}**，再点表单下方的**{unanimous}**，最后点**{adopt}**。',
    adoptNarrow:
      '委员会开过会了。替{chair}依次点**{submit}**和表单下方的**{unanimous}**；看过定稿前检查，点**{adopt}**。',
    voting:
      '表决开始了，但示例里只有两个人。请替{chair}点 **⌄**（{more}）和**{withdraw}**，再次提交时选**{held}**。',
    adopted: '计划通过了，正文已锁定。Word 通过稿和会议材料都在**文件**页。',
    paper:
      '这就是通过稿：先是正文，后附由正文生成的任务表，末尾有校验码。\n要写自己的计划，请结束示例，再启动共拟。',
    lost: '这一步要用第3条目标里的户数。请把它写回去，或点**重来**。',
  },
  clash: ({ theirsBy, theirs, oursBy, ours }: Versions) =>
    `${theirsBy}写的是 **${theirs}**，${oursBy}写的是 **${ours}**。`,
  plain: (text: string) => `只用通用的协同算法（Yjs），会悄悄合成 **${text}**，谁也没写过这个数。`,
  paper: '通过稿',
  buttons: { act: '替我做', row: '下一步', adopted: '看通过稿', paper: '回到共拟' },
  restart: '重来',
  otherLanguage: 'English',
  end: '结束示例',
  ended: '示例已结束，数据已清除。可以关闭这一页。',
}

const en: typeof zh = {
  tag: 'en',
  started: 'The demo runs on this computer only. Ctrl+C ends it and removes its data.',
  title: 'Gongni demo',
  steps: ['Type a goal', 'Comment', 'Edit apart and choose', 'Adopt', 'See the paper'],
  done: 'done',
  roles: ['chair’s computer', 'member’s phone'],
  offline: 'Offline',
  show: 'Show',
  budgets: ['£1,500', '£800', '£400'],
  goal: 'Hold 4 workshops by 30 November, led by Emma Walsh.',
  comment: 'Could we have a staff room on each site?',
  labels: {
    goals: 'Goals',
    send: 'Send',
    resolve: 'Resolve',
    conflict: 'Conflicting edits',
    keep: 'Keep',
    use: 'Use',
    more: 'Other steps',
    submit: 'Put to vote',
    held: 'Already held',
    unanimous: 'Unanimous',
    look: 'Next: a last look',
    adopt: 'Adopt and download',
    withdraw: 'Withdraw vote',
  },
  prompts: {
    goal: 'Both screens are the real app. In {chair}’s text, click at the end of the third goal, press Enter and type:\n**{goal}**',
    row: 'Look at {member}’s table. It has a new row, whose target, date and owner are read from your sentence.\n**{goal}**',
    comment:
      'On {member}’s phone, press the speech bubble beside the heading **{goals}**, write a comment and press **{send}**.',
    readMargin: '{chair} sees the comment beside its section. Click its card, then **{resolve}**.',
    readSheet:
      '{chair} has the comment. Click the number beside its section’s heading to open it below the text, then **{resolve}**.',
    offline: 'What if both change the same goal while apart? Turn on {member}’s **Offline** switch.',
    edit: 'In the third goal, change {from} to **{memberFigure}** on {member}’s phone, and to **{chairFigure}** on {chair}’s computer.',
    reconnect: 'An offline edit is saved only on its own device. Now turn **Offline** off.',
    choose:
      '{clash}\nGongni keeps both. In {chair}’s text, click **{conflict}**, then **{keep}** or **{use}**.',
    adopt:
      'Both have the same text, and the committee has met. Record its vote as {chair}:\nclick **{submit}**, then **{unanimous}** further down the form, then **{adopt}**.',
    adoptNarrow:
      'The committee has met. As {chair}, click **{submit}**, then **{unanimous}** further down. Go on to the last look, then click **{adopt}**.',
    voting:
      'A vote is open, but the demo has only two voters. As {chair}, click **⌄** ({more}) and **{withdraw}**. Next time, choose **{held}**.',
    adopted:
      'The plan is adopted and its text is locked. The tab **Files** has the Word file and the meeting’s papers.',
    paper:
      'This is the adopted paper: your text, the task table made from it, and a verification code.\nTo write a plan of your own, end the demo and start Gongni.',
    lost: 'This step needs the number of members in the third goal. Type it back in, or press **Start again**.',
  },
  clash: ({ theirsBy, theirs, oursBy, ours }) =>
    `${theirsBy} wrote **${theirs}** and ${oursBy} wrote **${ours}**. `,
  plain: (text) => `Plain Yjs would silently merge these into **${text}**, which nobody wrote.`,
  paper: 'The adopted paper',
  buttons: { act: 'Do it for me', row: 'Next', adopted: 'See the paper', paper: 'Back to the app' },
  restart: 'Start again',
  otherLanguage: '中文',
  end: 'End the demo',
  ended: 'The demo has ended and its data is gone. You can close this page.',
}

export type DemoWords = typeof zh
export type DemoStep = keyof DemoWords['prompts']

export const DEMO_WORDS = { zh, en }
