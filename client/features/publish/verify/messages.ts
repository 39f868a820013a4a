import { messages } from '../../../i18n/messages.ts'

export const verifyWords = messages({
  'zh-Hans': {
    title: '核对计划文件',
    intro: '看看您收到的文件是不是会上通过的那一份。文件不会上传，也不用登录。',
    file: '选择收到的文件',
    fileHint: 'Word 通过稿（.docx），或工会的存档凭证。也可以拖到这里',
    another: '点击换一个文件',
    code: '会议记录或决议上的校验码',
    key: '工会另行告知的公钥（选填，用来核对日期和票数）',
    check: '开始核对',
    working: '正在核对…',
    unreadable: '文件太大或无法读取，请重新选择。',
    text: '查看文件里的正文',
    removed: '原文有，这份文件没有',
    added: '这份文件多出的',
  },
  'zh-Hant': {
    intro: '看看您收到的檔案是不是會上通過的那一份。檔案不會上傳，也不必登入。',
    another: '按一下換一個檔案',
  },
  en: {
    title: 'Verify a plan',
    intro:
      'See whether the file you received is the text that the meeting adopted. Nothing is uploaded, and you need not sign in.',
    file: 'Choose the file you received',
    fileHint: 'The adopted Word file (.docx) or the committee’s archive record. Or drop it here',
    another: 'Click to choose another',
    code: 'Verification code from the minutes or resolution',
    key: 'Public key from the committee (optional; confirms the date and votes)',
    check: 'Verify',
    working: 'Verifying…',
    unreadable: 'The file is too large or cannot be read. Choose it again.',
    text: 'Show the text in the file',
    removed: 'Missing from this file',
    added: 'Added in this file',
  },
})
