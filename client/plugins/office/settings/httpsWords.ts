import { messages } from '../../../i18n/messages.ts'

export const httpsWords = messages({
  'zh-Hans': {
    title: '加密地址（https）',
    about:
      '同事装一次证书，断网时打开更可靠，刷新也不怕。原来的地址照常能用。开启前，最好请网管固定这台电脑的地址。',
    qr: '安装证书页面的二维码',
    send: '把这个链接发给同事，照着上面的步骤安装，并请他们核对下面的指纹。',
    copy: '复制链接',
    replaced: (old: string) =>
      `证书换了：原来的只适用于 ${old}。同事要重新安装；改回原来的地址，旧证书和没同步的修改就都能继续用。`,
    portBusy: (port: number) =>
      `加密地址没能启动：端口 ${port} 被其他程序占用。关闭那个程序后，把开关关掉再打开。`,
    notSaved: '加密地址没能启动：证书存不进数据文件夹。检查磁盘空间后，把开关关掉再打开。',
    turnOff: {
      title: '关闭加密地址？',
      body: '已经改用的同事要换回原来的地址。他们还没同步的修改会留在自己的设备上，重新开启后才能同步。',
      action: '关闭加密地址',
    },
  },
  'zh-Hant': {
    about:
      '同事裝一次憑證，斷網時開啟更可靠，重新整理也不怕。原來的網址照常能用。啟用前，最好請網管固定這台電腦的位址。',
    qr: '安裝憑證頁面的 QR 碼',
    replaced: (old: string) =>
      `憑證換了：原來的只適用於 ${old}。同事要重新安裝；改回原來的位址，舊憑證和未同步的修改就都能繼續用。`,
    portBusy: (port: number) =>
      `加密網址未能啟動：連接埠 ${port} 被其他程式占用。關閉那個程式後，把開關關掉再開啟。`,
    notSaved: '加密網址未能啟動：憑證無法存入資料夾。檢查磁碟空間後，把開關關掉再開啟。',
    turnOff: {
      body: '已經改用的同事要換回原來的網址。他們還沒同步的修改會留在自己的裝置上，重新啟用後才能同步。',
    },
  },
  en: {
    title: 'Encrypted address (https)',
    about:
      'Colleagues who install a certificate open their plans more reliably offline, even after a refresh. The usual address keeps working. It is best to have this computer given a fixed address first.',
    qr: 'QR code of the page that explains the certificate',
    send: 'Send colleagues this link. It has the steps; ask them to compare the fingerprint below.',
    copy: 'Copy the link',
    replaced: (old: string) =>
      `There is a new certificate, because the old one is only valid for ${old}. Colleagues must install it. Going back to the old address brings back the old certificate and any unsynced work.`,
    portBusy: (port: number) =>
      `The encrypted address did not start: another program uses port ${port}. Close it, then switch this off and on.`,
    notSaved:
      'The encrypted address did not start: the certificate cannot be saved in the data folder. Check the disk space, then switch this off and on.',
    turnOff: {
      title: 'Turn off the encrypted address?',
      body: 'Colleagues who use it must go back to the usual address. Their unsynced work stays on their devices until you turn it on again.',
      action: 'Turn off',
    },
  },
})
