import { messages } from '../../../../i18n/messages.ts'

/** A system's numbered keys are its steps. */
export const pageWords = messages({
  'zh-Hans': {
    title: '让共拟断网时打开更可靠',
    off: '这里没有需要安装的证书。如果需要，请管理共拟的同事在“设置”里开启加密地址。',
    why: '每台电脑或手机安装一次证书，就能改用加密地址（https），断网时刷新也能打开。不安装也能照常使用。',
    status: {
      checking: '正在检查这台设备…',
      untrusted: '这台设备还没有信任证书。请按下面的步骤安装。',
      unsynced: '证书已装好。下面的内容还只在这台设备上，请逐个打开，同步或处理完再回来。',
      ready: '证书已装好，修改也都已同步。改用后不必重新登录，请把新地址加入收藏。',
      arrived: '证书已装好，你正在使用加密地址。请把它加入收藏，断网时从收藏打开。',
      local: '这台电脑用现在的地址就能断网打开，不必安装。下面是同事要做的步骤。',
    },
    failure: {
      occupied: '这个浏览器的加密地址上登录着另一个人。请对方在那里退出后再试。',
      failed: '刚才没能改用加密地址，请再试一次。',
    },
    reports: '进度填报',
    replaced: '共拟的地址变过，证书也换了。以前装过的要重新安装，旧证书可以删除。',
    inApp: '请先点右上角的“…”，选“在浏览器打开”。在聊天软件里不能安装证书。',
    device: '设备',
    systems: {
      windows: {
        label: 'Windows',
        1: '点“下载证书”。浏览器提示不安全时，选“保留”。',
        2: '双击下载的 gongni-ca.crt，点“安装证书”，选“当前用户”。',
        3: '选“将所有的证书都放入下列存储”，点“浏览”，选“受信任的根证书颁发机构”，点到“完成”。',
        4: '核对弹出的指纹后点“是”。关闭浏览器，再重新打开这一页。',
      },
      linux: {
        label: '麒麟 / 统信',
        1: '点“下载证书”。浏览器提示不安全时，选“保留”。',
        2: '打开浏览器的“设置”，搜索“证书”，进入“管理证书”。',
        3: '在“授权机构”（或“可信证书”）里点“导入”，选 gongni-ca.crt。',
        4: '勾选“信任该证书，以标识网站身份”。关闭浏览器，再重新打开这一页。',
      },
      android: {
        label: '安卓',
        1: '点“下载证书”。如果提示无法安装，先关掉提示。',
        2: '打开手机的“设置”，搜索“证书”，选“从存储设备安装”里的“CA 证书”。',
        3: '点“仍然安装”，输入锁屏密码，选下载的 gongni-ca.crt。',
        4: '回到这一页。有的自带浏览器不认这种证书，请换用 Chrome 或 Edge。',
      },
      iphone: {
        label: 'iPhone',
        1: '用 Safari 打开这一页，点“下载证书”，再点“允许”。',
        2: '打开“设置”，点最上方的“已下载描述文件”，再点“安装”。',
        3: '进入“设置 → 通用 → 关于本机 → 证书信任设置”，打开 Gongni CA 的开关。',
        4: '回到这一页。',
      },
    },
    download: '下载证书',
    checkAgain: '装好了，再检查一次',
    compare: '安装时，请核对设备显示的指纹与运行共拟的电脑上显示的相同；不同就不要安装。',
    certificate: { name: '证书名称', hosts: '只适用于', sha1: 'SHA-1 指纹', sha256: 'SHA-256 指纹' },
    trouble: '装好了还是不行？',
    troubleText: (address: string) =>
      `请完全退出浏览器再打开，并确认这台设备的日期正确。仍然不行，可能是防火墙挡住了 ${address}，请告诉管理共拟的同事。看到“连接不是私密连接”时点“继续”没有用。`,
    notFromHome:
      '这是单位内部的地址，在家里或用手机流量连不上。在家可以修改已存到这台设备上的计划，回到单位才会同步。',
    back: '回到共拟',
  },
  'zh-Hant': {
    off: '這裡沒有需要安裝的憑證。如有需要，請管理共擬的同事在「設定」裡啟用加密網址。',
    why: '每台電腦或手機安裝一次憑證，就能改用加密網址（https），斷網時重新整理也能開啟。不安裝也能照常使用。',
    status: {
      untrusted: '這台裝置還沒有信任憑證。請依下面的步驟安裝。',
      unsynced: '憑證已裝好。下面的內容還只在這台裝置上，請逐一開啟，同步或處理完再回來。',
      ready: '憑證已裝好，修改也都已同步。改用後不必重新登入，請把新網址加入書籤。',
      arrived: '憑證已裝好，你正在使用加密網址。請把它加入書籤，斷網時從書籤開啟。',
      local: '這台電腦用現在的網址就能斷網開啟，不必安裝。下面是同事要做的步驟。',
    },
    failure: { occupied: '這個瀏覽器的加密網址上已有另一個人登入。請對方在那裡登出後再試。' },
    replaced: '共擬的網址變更過，憑證也換了。以前裝過的要重新安裝，舊憑證可以刪除。',
    inApp: '請先點右上角的「…」，選「在瀏覽器開啟」。在通訊軟體裡無法安裝憑證。',
    systems: {
      windows: {
        2: '按兩下下載的 gongni-ca.crt，點「安裝憑證」，選「目前使用者」。',
        3: '選「將所有憑證放入以下的存放區」，點「瀏覽」，選「受信任的根憑證授權單位」，點到「完成」。',
        4: '核對跳出的指紋後點「是」。關閉瀏覽器，再重新開啟這一頁。',
      },
      linux: {
        3: '在「授權單位」（或「信任的憑證」）裡點「匯入」，選 gongni-ca.crt。',
        4: '勾選「信任這個用於識別網站的憑證」。關閉瀏覽器，再重新開啟這一頁。',
      },
      android: {
        label: 'Android',
        2: '開啟手機的「設定」，搜尋「憑證」，選「安裝憑證」裡的「CA 憑證」。',
        3: '點「仍要安裝」，輸入螢幕鎖定密碼，選下載的 gongni-ca.crt。',
        4: '回到這一頁。有些內建瀏覽器不接受這種憑證，請改用 Chrome 或 Edge。',
      },
      iphone: {
        2: '開啟「設定」，點最上方的「已下載描述檔」，再點「安裝」。',
        3: '進入「設定 → 一般 → 關於本機 → 憑證信任設定」，開啟 Gongni CA 的開關。',
      },
    },
    troubleText: (address: string) =>
      `請完全結束瀏覽器再開啟，並確認這台裝置的日期正確。仍然不行，可能是防火牆擋住了 ${address}，請告訴管理共擬的同事。看到「連線不是私人連線」時點「繼續」沒有用。`,
    notFromHome:
      '這是單位內部的網址，在家裡或用行動網路連不上。在家可以修改已存到這台裝置上的計畫，回到單位才會同步。',
  },
  en: {
    title: 'Open Gongni offline more reliably',
    off: 'There is no certificate to install here. If you need one, ask whoever runs Gongni to turn on the encrypted address in Settings.',
    why: 'Install a certificate once on each computer or phone. It can then use the encrypted (https) address, where even a refresh works offline. Gongni also works without it.',
    status: {
      checking: 'Checking this device…',
      untrusted: 'This device does not trust the certificate yet. Follow the steps below.',
      unsynced:
        'The certificate is installed. The work below is still only on this device. Open each one, let it sync or settle it, and come back.',
      ready:
        'The certificate is installed and your work is synced. You stay signed in. Bookmark the new address.',
      arrived:
        'The certificate is installed, and this is the encrypted address. Bookmark it to open it offline.',
      local:
        'This computer already starts offline at its present address. The steps below are for your colleagues.',
    },
    failure: {
      occupied:
        'Somebody else is signed in at the encrypted address in this browser. Ask them to sign out there first.',
      failed: 'The move to the encrypted address did not work. Try again.',
    },
    reports: 'Progress reports',
    replaced:
      'Gongni’s address has changed, and so has the certificate. Install the new one; you can delete the old one.',
    inApp:
      'Tap “…” at the top right and choose “Open in browser” first. A chat app cannot install a certificate.',
    device: 'Device',
    systems: {
      windows: {
        label: 'Windows',
        1: 'Press “Download the certificate”. If the browser calls it insecure, choose “Keep”.',
        2: 'Double-click gongni-ca.crt, press “Install Certificate” and choose “Current User”.',
        3: 'Choose “Place all certificates in the following store”, browse to “Trusted Root Certification Authorities”, and finish.',
        4: 'Compare the thumbprint and press “Yes”. Close the browser and open this page again.',
      },
      linux: {
        label: 'Kylin / UOS',
        1: 'Press “Download the certificate”. If the browser calls it insecure, choose “Keep”.',
        2: 'In the browser’s settings, search for “certificates” and open “Manage certificates”.',
        3: 'Under “Authorities” (or “Trusted certificates”), press “Import” and choose gongni-ca.crt.',
        4: 'Tick “Trust this certificate for identifying websites”. Close the browser and open this page again.',
      },
      android: {
        label: 'Android',
        1: 'Press “Download the certificate”. If it says that it cannot be installed, dismiss that.',
        2: 'In the phone’s settings, search for “certificate”, then choose “Install a certificate” and “CA certificate”.',
        3: 'Press “Install anyway”, unlock the phone and choose gongni-ca.crt.',
        4: 'Return to this page. Some built-in browsers ignore such certificates; use Chrome or Edge.',
      },
      iphone: {
        label: 'iPhone',
        1: 'Open this page in Safari, press “Download the certificate”, then “Allow”.',
        2: 'In Settings, tap “Profile Downloaded” at the top, then “Install”.',
        3: 'In Settings → General → About → Certificate Trust Settings, switch on Gongni CA.',
        4: 'Return to this page.',
      },
    },
    download: 'Download the certificate',
    checkAgain: 'Installed, check again',
    compare:
      'While installing, compare the fingerprint on your device with the one on the computer that runs Gongni. If they differ, do not install it.',
    certificate: { name: 'Name', hosts: 'Valid only for', sha1: 'SHA-1', sha256: 'SHA-256' },
    trouble: 'Installed, and still not working?',
    troubleText: (address: string) =>
      `Quit the browser completely, open it again, and check this device’s date. If that does not help, a firewall may be blocking ${address}: tell whoever runs Gongni. Clicking past “Your connection is not private” does not help.`,
    notFromHome:
      'This address is inside your office. It cannot be reached from home or over mobile data. At home you can edit the plans that are on this device, and they sync when you are back.',
    back: 'Back to Gongni',
  },
})
