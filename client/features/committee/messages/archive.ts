import { messages } from '../../../i18n/messages.ts'

export const archiveWords = messages({
  'zh-Hans': {
    title: '数据导出',
    lead: '把全部计划、历史版本、意见、表决记录、附件和成员名单导出为一个数据包，用于留存，或交给另一台共拟服务器的管理员导入。数据包含有草稿且未加密，请妥善保管。',
    putBack:
      '要恢复时，请管理员在一台没有本委员会的共拟服务器上运行“gongni committee import 文件名”，数据回到导出时的样子。数据包不含登录状态、链接、令牌、群机器人、报送记录和服务器的签名私钥，所以每个人都要用新的登录链接进入。',
    action: '导出全部数据',
    started: '已开始下载，请在浏览器的下载列表中查看。',
  },
  'zh-Hant': {
    lead: '把全部計畫、歷史版本、意見、表決紀錄、附件和成員名單匯出為一個封存檔，用於留存，或交給另一台共擬伺服器的管理員匯入。封存檔含有草稿且未加密，請妥善保管。',
  },
  en: {
    title: 'Data export',
    lead: 'Download all plans, versions, comments, votes, attachments and the member list as one archive, to keep or to import on another Gongni server. It includes drafts and is not encrypted, so keep it private.',
    putBack:
      'To put it back, the operator runs “gongni committee import FILE” on a server that does not have this committee, which returns as it was at the export. The archive has no sign-ins, links, tokens, group robot, submissions or private signing key, so everybody then needs a new sign-in link.',
    action: 'Export all data',
    started: 'The download has started. Look for it in your browser’s downloads.',
  },
})
