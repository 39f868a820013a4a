import { messages } from '../../i18n/messages.ts'

export const reminderWords = messages({
  'zh-Hans': {
    title: '群提醒',
    lead: '征求意见、表决、通过和每月的工作，可以由机器人自动发到企业微信、钉钉或飞书群。个人微信群没有机器人，同样的消息在首页“等我处理”里，复制即可。',
    add: '添加群机器人',
    howTo:
      '在群设置里添加一个“自定义机器人”（企业微信叫“消息推送”或“群机器人”），把它的 Webhook 地址粘贴到下面。要求填关键词时，填“共拟”。',
    address: '机器人地址',
    secret: '加签密钥（没有可不填）',
    timeZone: '时区',
    rules: '21 点到次日 8 点不发消息。消息里只有标题、日期和到期的工作，没有草稿正文、意见和填报说明。',
    test: '发送测试',
    testSent: '测试消息已发出，请到群里看一看。',
    services: { wecom: '企业微信', dingtalk: '钉钉', feishu: '飞书' },
    connected: (service: string, time: string) => `已连接${service}群机器人，最近一次发送：${time}。`,
    waiting: (count: number) => `有 ${count} 条提醒等待发送。`,
    replace: '更换机器人',
    remove: '移除机器人',
    removeBody: '移除后不再自动发到群里，消息仍会出现在“等我处理”中。',
    failures: {
      address: '这不是企业微信、钉钉或飞书群机器人的地址。请在群设置里重新复制完整的 Webhook 地址。',
      gone: '机器人已停用或被删除，或者地址不对。请在群设置里重新复制它的地址。',
      security:
        '没有通过机器人的安全设置。请核对加签密钥、关键词（应为“共拟”）、IP 白名单，以及服务器的时间。',
      refused: '对方拒收了这条消息。请在群设置里检查机器人，再发送测试。',
      busy: '对方暂时繁忙，请过几分钟再试。',
      unreachable:
        '连不上对方。请检查运行共拟的电脑能否上网；单位要通过代理上网的，请网管设置 GONGNI_PROXY。',
      quota: '单位的钉钉接口调用量已用完。请钉钉管理员增加额度，或等下个月再发送测试。',
      proxy: '代理服务器连不上，或不肯转发。请网管核对代理的地址和密码（GONGNI_PROXY 或 HTTPS_PROXY）。',
      certificate:
        '对方的证书不受信任。请核对运行共拟的电脑的日期，或请网管把单位的根证书装进系统，再重启共拟。',
      dns: '查不到对方的网址。请检查运行共拟的电脑能否上网；单位要通过代理上网的，请网管设置 GONGNI_PROXY。',
      'sign-in': '回应的不是机器人，多半是上网认证页面。请先在运行共拟的电脑上登录单位的网络。',
    },
    code: (code: number) => `（错误码 ${code}）`,
    failed: '群机器人没能发出提醒',
    toPaste: '请发到工作群',
    posted: '机器人已发到群里',
    copy: '复制消息',
    dismiss: '不再显示这条消息',
  },
  'zh-Hant': {
    title: '群組提醒',
    lead: '徵求意見、表決、通過和每月的工作，可以由機器人自動傳到企業微信、釘釘或飛書群組。個人微信群組沒有機器人，同樣的訊息在首頁「等我處理」裡，複製即可。',
    howTo:
      '在群組設定裡新增一個「自訂機器人」（企業微信稱為「訊息推送」或「群機器人」），把它的 Webhook 網址貼到下面。要求填關鍵詞時，填簡體的「共拟」。',
    secret: '簽章密鑰（沒有可不填）',
    rules: '21 點到次日 8 點不傳訊息。訊息裡只有標題、日期和到期的工作，沒有草稿內文、意見和填報說明。',
    testSent: '測試訊息已傳出，請到群組裡看一看。',
    waiting: (count) => `有 ${count} 則提醒等待傳送。`,
    removeBody: '移除後不再自動傳到群組，訊息仍會出現在「等我處理」中。',
    failures: {
      address: '這不是企業微信、釘釘或飛書群組機器人的網址。請在群組設定裡重新複製完整的 Webhook 網址。',
      gone: '機器人已停用或被刪除，或者網址不對。請在群組設定裡重新複製它的網址。',
      security:
        '沒有通過機器人的安全設定。請核對簽章密鑰、關鍵詞（應為「共拟」）、IP 白名單，以及伺服器的時間。',
      refused: '對方拒收了這則訊息。請在群組設定裡檢查機器人，再傳送測試。',
      busy: '對方暫時忙碌，請過幾分鐘再試。',
      unreachable:
        '連不上對方。請檢查執行共擬的電腦能否上網；單位要透過 Proxy 上網的，請網管設定 GONGNI_PROXY。',
      quota: '單位的釘釘介面呼叫量已用完。請釘釘管理員增加額度，或等下個月再傳送測試。',
      proxy: 'Proxy 伺服器連不上，或不肯轉送。請網管核對它的位址和密碼（GONGNI_PROXY 或 HTTPS_PROXY）。',
      certificate:
        '對方的憑證不受信任。請核對執行共擬的電腦的日期，或請網管把單位的根憑證裝進系統，再重新啟動共擬。',
      dns: '查不到對方的網址。請檢查執行共擬的電腦能否上網；單位要透過 Proxy 上網的，請網管設定 GONGNI_PROXY。',
    },
    failed: '群組機器人未能傳出提醒',
    toPaste: '請傳到工作群組',
    posted: '機器人已傳到群組',
  },
  en: {
    title: 'Group reminders',
    lead: 'A robot can announce consultations, votes, adoptions and each month’s work in your WeCom, DingTalk or Feishu group. For other groups, copy the same messages from “Waiting for me” on the home page.',
    add: 'Add a group robot',
    howTo:
      'Add a custom robot in the group’s settings, and paste its webhook address here. If it asks for a keyword, enter 共拟.',
    address: 'Robot’s address',
    secret: 'Signing secret (if it has one)',
    timeZone: 'Time zone',
    rules:
      'Nothing is sent between 21:00 and 8:00. Messages hold titles, dates and the work due, never draft text, comments or notes.',
    test: 'Send a test',
    testSent: 'The test message was sent. Look for it in your group.',
    services: { wecom: 'WeCom', dingtalk: 'DingTalk', feishu: 'Feishu' },
    connected: (service, time) => `A ${service} robot is connected. Last message: ${time}. `,
    waiting: (count) => `${count} ${count === 1 ? 'reminder is' : 'reminders are'} waiting to be sent.`,
    replace: 'Replace the robot',
    remove: 'Remove the robot',
    removeBody: 'Nothing more will be posted to the group. The messages still appear in “Waiting for me”.',
    failures: {
      address:
        'This is not the address of a WeCom, DingTalk or Feishu robot. Copy the whole webhook address from the group’s settings.',
      gone: 'The robot was switched off or deleted, or the address is wrong. Copy it again from the group’s settings.',
      security:
        'The robot’s security settings refused the message. Check its signing secret, keyword (共拟) and IP list, and the server’s clock.',
      refused: 'The service refused the message. Check the robot in the group’s settings, then send a test.',
      busy: 'The service is busy. Try again in a few minutes.',
      unreachable:
        'The service cannot be reached. Check that the computer running Gongni is online. Behind a proxy, ask your administrator to set GONGNI_PROXY.',
      quota:
        'Your organisation has used up its DingTalk calls. Ask its DingTalk administrator for more, or send a test next month.',
      proxy:
        'The proxy cannot be reached, or refuses. Ask your administrator to check its address and password (GONGNI_PROXY or HTTPS_PROXY).',
      certificate:
        'The service’s certificate is not trusted. Check the date on the computer running Gongni, or have your organisation’s root certificate installed in its system and restart Gongni.',
      dns: 'The service’s name cannot be looked up. Check that the computer running Gongni is online. Behind a proxy, ask your administrator to set GONGNI_PROXY.',
      'sign-in':
        'Something other than the robot answered, probably the network’s sign-in page. Sign in on the computer running Gongni.',
    },
    code: (code) => ` (Error ${code})`,
    failed: 'The group robot could not post a reminder',
    toPaste: 'For your group chat',
    posted: 'Posted by the robot',
    copy: 'Copy message',
    dismiss: 'Dismiss this message',
  },
})
