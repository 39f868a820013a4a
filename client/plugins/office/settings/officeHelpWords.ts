import { messages } from '../../../i18n/messages.ts'

export const officeHelpWords = messages({
  'zh-Hans': {
    notVisited: '这次启动后还没有别的设备连上过。请用手机扫码试一试。',
    visited: (time: string) => `已有别的设备连上过，最近一次：${time}。`,
    trouble: '同事打不开？',
    sameNetwork: '手机要连单位的 Wi-Fi，不能是访客网络。',
    others: (list: string) => `试试这台电脑的其他地址：${list}`,
    blocked: '仍然打不开，多半是防火墙拦着；它不一定会询问。下面的步骤需要管理员密码。',
    firewall: {
      windows: [
        '在“开始”里搜索并打开“允许应用通过 Windows 防火墙”，点“更改设置”。',
        '把每一行 Node.js 和它的“专用”“公用”都勾上。没有这一行，就点“允许其他应用”，选下面的程序。',
        '还不行，搜索并打开“高级安全 Windows Defender 防火墙”，在“入站规则”里删除带红色禁止标志的 Node.js 规则，再做前两步。',
      ],
      linux: ['打开“安全中心”，在联网控制里允许下面的程序联网。', '在防火墙里放行下面的 TCP 端口。'],
    },
    forAdministrator: (program: string, ports: string) => `程序：${program}；TCP 端口：${ports}`,
    awake: '别让这台电脑睡眠',
    sleep: {
      windows: [
        '打开 Windows 的“设置 → 系统 → 电源”（或“电源和睡眠”）。',
        '把接通电源时的睡眠时间改为“从不”。',
      ],
      linux: [
        '打开“控制中心 → 电源管理”（统信 UOS）或“设置 → 电源”（麒麟）。',
        '把待机或睡眠的时间改为“从不”。',
      ],
    },
    screenOff: '电脑睡眠时谁也连不上。关闭屏幕和锁屏没有影响；笔记本不要合盖。',
  },
  'zh-Hant': {
    trouble: '同事無法開啟？',
    blocked: '仍然無法開啟，多半是防火牆擋著；它不一定會詢問。下面的步驟需要系統管理員密碼。',
    firewall: {
      windows: [
        '在「開始」裡搜尋並開啟「允許應用程式通過 Windows 防火牆」，按「變更設定」。',
        '把每一列 Node.js 和它的「私人」「公用」都勾選。沒有這一列，就按「允許其他應用程式」，選下面的程式。',
        '還不行，搜尋並開啟「具有進階安全性的 Windows Defender 防火牆」，在「輸入規則」裡刪除帶紅色禁止標誌的 Node.js 規則，再做前兩步。',
      ],
      linux: ['開啟「安全中心」，在連網控制裡允許下面的程式連網。', '在防火牆裡開放下面的 TCP 連接埠。'],
    },
    sleep: {
      windows: [
        '開啟 Windows 的「設定 → 系統 → 電源」（或「電源與睡眠」）。',
        '把插電時的睡眠時間改為「永不」。',
      ],
    },
    screenOff: '電腦睡眠時誰也連不上。關閉螢幕和鎖定沒有影響；筆記型電腦不要闔上。',
  },
  en: {
    notVisited: 'No other device has connected since Gongni started. Try the code with a phone.',
    visited: (time) => `Another device last connected at ${time}.`,
    trouble: 'Colleagues cannot open it?',
    sameNetwork: 'Phones must be on the office Wi-Fi, not the guest network.',
    others: (list) => `Try this computer’s other addresses: ${list}`,
    blocked:
      'Otherwise the firewall is the likely cause; it does not always ask. These steps need an administrator’s password.',
    firewall: {
      windows: [
        'In Start, find “Allow an app through Windows Firewall”, and choose “Change settings”.',
        'Tick every Node.js row, with Private and Public. If there is none, choose “Allow another app” and the program below.',
        'If that fails, find “Windows Defender Firewall with Advanced Security”, delete the Node.js rules with a red sign under “Inbound Rules”, and repeat the first two steps.',
      ],
      linux: [
        'In the Security Center, allow the program below to use the network.',
        'In the firewall, open the TCP ports below.',
      ],
    },
    forAdministrator: (program, ports) => `Program: ${program}; TCP ports: ${ports}`,
    awake: 'Keep this computer awake',
    sleep: {
      windows: [
        'Open Windows Settings → System → Power (or “Power & sleep”).',
        'Set sleep when plugged in to Never.',
      ],
      linux: [
        'Open Control Center → Power (UOS) or Settings → Power (Kylin).',
        'Set suspend or sleep to Never.',
      ],
    },
    screenOff:
      'Nobody can connect while it sleeps. The screen may be off or locked, but keep a laptop’s lid open.',
  },
})
