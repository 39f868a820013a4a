import { messages } from '../../../i18n/messages.ts'

/** The launcher's files have the same names in every language. */
export const settingsWords = messages({
  'zh-Hans': {
    findAgain: '这一页只能在运行共拟的这台电脑上打开。下次要用，请双击共拟文件夹里的“共拟设置”。',
    expired: '请在运行共拟的电脑上，双击共拟文件夹里的“共拟设置”打开这一页。',
    openApp: '打开共拟',
    office: {
      title: '让办公室的同事访问',
      closed: '现在只有这台电脑能用。打开后，连着同一个网络的电脑和手机也能用；',
      open: '已向同一个网络里的电脑和手机开放；',
      notFromHome: '在家里或用手机流量打不开。',
      noNetwork: '这台电脑还没有连上网络。连上后，地址会自动出现在这里。',
      moved: (old: string) =>
        `地址变了，原来是 ${old}。以前发的链接已打不开，同事要重新登录。请网管给这台电脑固定原来的地址。`,
      qr: '办公室地址的二维码',
      invite: '同事扫码或输入这个地址。第一次加入，请主席在共拟里发邀请链接。',
      copy: '复制地址',
    },
    autostart: { title: '开机自动启动', about: '登录这台电脑后，共拟自动在后台运行。' },
    backup: {
      title: '备份',
      nothingYet: '建立委员会后，共拟每天自动备份一次。',
      now: '立即备份',
      running: '正在备份…',
      done: '备份完成。',
      at: (folder: string) => `备份文件夹：${folder}`,
      copyAt: (folder: string) => `本机留一份，另存一份到：${folder}`,
      addCopy: '另存一份到 U 盘',
      shared:
        '这个文件夹里还有另一套共拟的备份，它们不会被改动。如果那是您原来的数据，请在下面“从备份恢复”。',
      change: '更改',
      folder: '备份文件夹',
      howToCopy: '打开要用的文件夹，复制窗口上方地址栏里的路径，粘贴到这里。',
      save: '备份到这里',
      sameDisk: '备份和数据在同一块硬盘上，硬盘坏了会一起丢。建议另存一份到 U 盘或移动硬盘。',
    },
    restore: {
      about: '换了电脑，或数据出了问题时使用。恢复前会先列出它将撤销什么。',
      find: '查找备份',
      done: '已恢复。',
      missing: '这台电脑上有以前的备份，数据却不见了。请选一份备份恢复。',
      replaced:
        '数据文件被别的程序替换或删除了，共拟已停止保存。请先让网盘等同步软件不再同步数据文件夹，再恢复最新的一份备份（rescued-…）。',
    },
    chair: {
      title: '主席进不去了？',
      about: '换了浏览器或清除了浏览记录，可以从这里重新登录。',
      signIn: (name: string) => `以${name}的身份登录`,
    },
    running: '共拟正在运行',
    version: (version: string, date: string) => `版本 ${version}（${date}）。关掉浏览器，它也会继续运行。`,
    folders: (data: string, program: string) => `数据在 ${data}，程序在 ${program}`,
    stop: {
      action: '停止共拟',
      title: '停止共拟？',
      body: '停止后，所有人都连不上共拟。已经写的内容不会丢。',
    },
    stopped: '共拟已停止',
    startAgain: '要再用时，请双击共拟文件夹里的“启动共拟”。',
    failure: {
      'no-room': '那块磁盘快满了，放不下备份。',
      damaged: '数据里发现损坏，没有生成完好的备份；以前的备份都还保留着。',
      unwritable: '这个文件夹写不进去。请检查路径，以及 U 盘是否插好。',
      off: '自动备份已关闭。',
      missing: '本机已备份，但找不到另存的文件夹。请插上原来的 U 盘；换了 U 盘请点“更改”。',
      'too-large': '备份超过 4 GB，FAT32 格式的 U 盘放不下。请改用 exFAT 或 NTFS 格式的。',
      'port-busy': '共拟的端口被其他程序占用了，请关闭那个程序后再试。',
      'not-a-path': '请填写完整的路径，例如 E:\\共拟备份 或 /media/U盘/共拟备份。',
      'not-saved': '没有设置成功，可能被安全软件拦住了，或磁盘已满。',
    },
  },
  'zh-Hant': {
    findAgain: '這一頁只能在執行共擬的這部電腦上開啟。下次要用，請按兩下共擬資料夾裡的「共拟设置」。',
    expired: '請在執行共擬的電腦上，按兩下共擬資料夾裡的「共拟设置」開啟這一頁。',
    office: {
      title: '讓辦公室的同事使用',
      notFromHome: '在家裡或用行動數據無法開啟。',
      moved: (old) =>
        `網址變了，原來是 ${old}。以前發的連結已無法開啟，同事要重新登入。請網管為這部電腦固定原來的位址。`,
      qr: '辦公室網址的 QR 碼',
    },
    autostart: { about: '登入這部電腦後，共擬自動在背景執行。' },
    backup: {
      addCopy: '另存一份到隨身碟',
      howToCopy: '開啟要用的資料夾，複製視窗上方位址列裡的路徑，貼到這裡。',
      sameDisk: '備份和資料在同一顆硬碟上，硬碟壞了會一起遺失。建議另存一份到隨身碟或外接硬碟。',
    },
    restore: {
      replaced:
        '資料檔被別的程式取代或刪除了，共擬已停止儲存。請先讓雲端硬碟等同步軟體不再同步這個資料夾，再還原最新的一份備份（rescued-…）。',
    },
    stop: { body: '停止後，所有人都連不上共擬。已經寫的內容不會遺失。' },
    startAgain: '要再用時，請按兩下共擬資料夾裡的「启动共拟」。',
    failure: {
      'no-room': '那顆磁碟快滿了，放不下備份。',
      unwritable: '這個資料夾無法寫入。請檢查路徑，以及隨身碟是否插好。',
      missing: '本機已備份，但找不到另存的資料夾。請插上原來的隨身碟；換了隨身碟請按「變更」。',
      'too-large': '備份超過 4 GB，FAT32 格式的隨身碟放不下。請改用 exFAT 或 NTFS 格式的。',
      'not-a-path': '請填寫完整的路徑，例如 E:\\共擬備份 或 /media/usb/共擬備份。',
      'not-saved': '沒有設定成功，可能被防毒軟體擋住了，或磁碟已滿。',
    },
  },
  en: {
    findAgain:
      'This page opens only on the computer that runs Gongni. To come back, double-click 共拟设置 in Gongni’s folder.',
    expired: 'To open this page, double-click 共拟设置 in Gongni’s folder, on the computer that runs it.',
    openApp: 'Open Gongni',
    office: {
      title: 'Open to the office',
      closed:
        'Only this computer can use Gongni now. Switch this on for computers and phones on the same network. ',
      open: 'Gongni is open to computers and phones on the same network. ',
      notFromHome: 'It does not open from home or on mobile data.',
      noNetwork: 'This computer has no network yet. The address will appear here once it does.',
      moved: (old) =>
        `The address has changed from ${old}. Earlier links no longer open, and colleagues must sign in again. Ask your network administrator to reserve the old address for this computer.`,
      qr: 'QR code of the office address',
      invite:
        'Colleagues scan the code or type this address. To join, they need an invitation from the chair.',
      copy: 'Copy address',
    },
    autostart: {
      title: 'Start at login',
      about: 'Gongni starts in the background when you log in to this computer.',
    },
    backup: {
      title: 'Backups',
      nothingYet: 'Once there is a committee, Gongni makes a backup every day.',
      now: 'Back up now',
      running: 'Backing up…',
      done: 'The backup is done.',
      at: (folder) => `Backup folder: ${folder}`,
      copyAt: (folder) => `One copy stays on this computer, and a second goes to ${folder}`,
      addCopy: 'Add a copy on a USB drive',
      shared:
        'That folder also holds another installation’s backups, which are left alone. If they are your earlier data, restore one below.',
      change: 'Change',
      folder: 'Backup folder',
      howToCopy: 'Open the folder, copy the path from the bar at the top of its window, and paste it here.',
      save: 'Back up here',
      sameDisk:
        'The backups are on the same disk as the data, and would be lost with it. A USB drive is safer.',
    },
    restore: {
      about:
        'For a new computer, or when something has happened to the data. You first see what it would undo.',
      find: 'Find backups',
      done: 'The backup is restored.',
      missing: 'This computer has earlier backups, but the data is missing. Restore one of them.',
      replaced:
        'Another program has replaced or deleted the data file, and Gongni has stopped saving. Take the data folder out of any sync program, then restore the newest backup (rescued-…).',
    },
    chair: {
      title: 'Is the chair locked out?',
      about: 'After changing the browser or clearing its data, sign in again from here.',
      signIn: (name) => `Sign in as ${name}`,
    },
    running: 'Gongni is running',
    version: (version, date) => `Version ${version} (${date}). It keeps running when you close the browser.`,
    folders: (data, program) => `The data is in ${data}, and the program in ${program}`,
    stop: {
      action: 'Stop Gongni',
      title: 'Stop Gongni?',
      body: 'Nobody can reach Gongni until it is started again. Nothing written is lost.',
    },
    stopped: 'Gongni has stopped',
    startAgain: 'To start it again, double-click 启动共拟 in Gongni’s folder.',
    failure: {
      'no-room': 'That disk is too full for a backup.',
      damaged: 'The data is damaged, so no good backup was made. The earlier backups are being kept.',
      unwritable: 'That folder cannot be written. Check the path, and that its drive is plugged in.',
      off: 'Daily backups are off.',
      missing:
        'The local backup is done, but the second copy’s folder is missing. Plug in its drive; for a new drive, choose Change.',
      'too-large': 'The backup exceeds 4 GB, the largest file on a FAT32 drive. Use an exFAT or NTFS drive.',
      'port-busy': 'Another program is using Gongni’s port. Close it and try again.',
      'not-a-path': 'Give the full path, such as E:\\Backups or /media/usb/backups.',
      'not-saved': 'That did not work. Security software may have blocked it, or the disk is full.',
    },
  },
})
