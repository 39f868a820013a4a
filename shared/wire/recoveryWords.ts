/** A recovery's report, for the page and the command line alike. */
import type { LossKind } from '#shared/record/recovered.ts'
import type { RecoveryProblem, TitledLoss } from './routes/recovery.ts'

type Words = {
  untitled: string
  loss: (title: string, sentence: string) => string
  contents: (committee: string, plans: number, members: number) => string
  missing: string
  unknownRoles: (count: number) => string
  comeBack: string
  problems: Record<RecoveryProblem, (file: string) => string>
  losses: Record<LossKind, (count: number, files: string) => string>
}

export const RECOVERY_WORDS: Record<'zh-Hans' | 'zh-Hant' | 'en', Words> = {
  'zh-Hans': {
    untitled: '未命名',
    loss: (title, sentence) => `“${title}”：${sentence}`,
    contents: (committee, plans, members) => `${committee}：${plans} 份文档，${members} 人`,
    missing:
      '设备上没有、因而找不回的：历史版本、签名密钥、没在设备上看过的照片和附件，以及模板、各种链接、群机器人和上级工会的设置。已通过的计划校验码不变，但不能再生成存档凭证。',
    unknownRoles: (count) => `${count} 人的角色不详，暂为只读，请主席重新设定。`,
    comeBack:
      '请主席在“成员”页给每人发一个登录链接（不是邀请链接）。大家用原来的浏览器打开，就还是本人，未同步的内容随后送达。',
    problems: {
      'not-recovery': (file) => `“${file}”不是共拟的恢复文件。`,
      newer: (file) => `“${file}”来自更新版本的共拟，请先升级。`,
      damaged: (file) => `“${file}”被改动过或不完整，请在那台设备上重新保存。`,
      'too-large': (file) => `加上“${file}”就超出了上限（50 个文件，共 512 MB），或这台电脑的内存装不下。`,
      'other-committee': (file) => `“${file}”属于另一个委员会。`,
    },
    losses: {
      'no-text': () => '没有一个文件存有正文，不能恢复。',
      diverged: (count, files) =>
        `各文件的记录互相矛盾${files && `（${files}）`}，只恢复一致的部分，其后 ${count} 条不恢复。`,
      'no-frozen-text': (count) => `没有找到付表决的文本，表决及其后的 ${count} 条记录不恢复。`,
      'no-original': (count) => `没有找到它所修订的计划，恢复为单独的草案，${count} 条记录不恢复。`,
      'guest-record': (count) => `表决只见于访客的副本，表决及其后的 ${count} 条记录不恢复。`,
      withheld: (count) => `${count} 条内部意见或记录的内容不在这些设备上。`,
      files: (count) => `缺 ${count} 个照片或附件。`,
      seal: () => '没有找到原服务器的签名；校验码不变。',
      'frozen-edits': (count) => `正文已冻结，${count} 台设备上未同步的修改不并入，仍留在设备上。`,
    },
  },
  'zh-Hant': {
    untitled: '未命名',
    loss: (title, sentence) => `「${title}」：${sentence}`,
    contents: (committee, plans, members) => `${committee}：${plans} 份文件，${members} 人`,
    missing:
      '裝置上沒有、因而找不回的：歷史版本、簽名金鑰、沒在裝置上看過的照片和附件，以及範本、各種連結、群機器人和上級工會的設定。已通過的計劃校驗碼不變，但不能再產生存檔憑證。',
    unknownRoles: (count) => `${count} 人的角色不詳，暫為唯讀，請主席重新設定。`,
    comeBack:
      '請主席在「成員」頁給每人發一個登入連結（不是邀請連結）。大家用原來的瀏覽器開啟，就還是本人，未同步的內容隨後送達。',
    problems: {
      'not-recovery': (file) => `「${file}」不是共擬的恢復檔案。`,
      newer: (file) => `「${file}」來自更新版本的共擬，請先升級。`,
      damaged: (file) => `「${file}」被改動過或不完整，請在那部裝置上重新儲存。`,
      'too-large': (file) =>
        `加上「${file}」就超出了上限（50 個檔案，共 512 MB），或這台電腦的記憶體裝不下。`,
      'other-committee': (file) => `「${file}」屬於另一個委員會。`,
    },
    losses: {
      'no-text': () => '沒有一個檔案存有正文，不能恢復。',
      diverged: (count, files) =>
        `各檔案的記錄互相矛盾${files && `（${files}）`}，只恢復一致的部分，其後 ${count} 條不恢復。`,
      'no-frozen-text': (count) => `沒有找到付表決的文本，表決及其後的 ${count} 條記錄不恢復。`,
      'no-original': (count) => `沒有找到它所修訂的計劃，恢復為單獨的草案，${count} 條記錄不恢復。`,
      'guest-record': (count) => `表決只見於訪客的副本，表決及其後的 ${count} 條記錄不恢復。`,
      withheld: (count) => `${count} 條內部意見或記錄的內容不在這些裝置上。`,
      files: (count) => `缺 ${count} 個照片或附件。`,
      seal: () => '沒有找到原伺服器的簽名；校驗碼不變。',
      'frozen-edits': (count) => `正文已凍結，${count} 部裝置上未同步的修改不併入，仍留在裝置上。`,
    },
  },
  en: {
    untitled: 'Untitled',
    loss: (title, sentence) => `“${title}”: ${sentence}`,
    contents: (committee, plans, members) => `${committee}. Documents: ${plans}. People: ${members}.`,
    missing:
      'Devices do not hold, so these are lost: version history, the signing key, photos and attachments that no device had shown, templates, links, and the settings for robots and the federation. Adopted plans keep their codes, but have no verification bundle any more.',
    unknownRoles: (count) =>
      `People whose role is unknown, and who are readers until the chair sets it: ${count}.`,
    comeBack:
      'On the committee page, the chair gives each person a login link, not an invitation. Opened in the same browser as before, it brings them back as themselves, and their unsynced work then arrives.',
    problems: {
      'not-recovery': (file) => `“${file}” is not a Gongni recovery file.`,
      newer: (file) => `A newer Gongni wrote “${file}”. Upgrade first.`,
      damaged: (file) => `“${file}” was altered or is incomplete. Save it again on its device.`,
      'too-large': (file) =>
        `With “${file}”, the files exceed the limit of 50 files and 512 MB in all, or this computer’s memory.`,
      'other-committee': (file) => `“${file}” belongs to another committee.`,
    },
    losses: {
      'no-text': () => 'no file has its text, so it is left out.',
      diverged: (count, files) =>
        `the records disagree${files && ` (${files})`}. Only their common part is kept. Events left out: ${count}.`,
      'no-frozen-text': (count) =>
        `no file has the text that was voted on, so the record ends before the vote. Events left out: ${count}.`,
      'no-original': (count) =>
        `no file has the plan that it amends, so it becomes a draft of its own. Events left out: ${count}.`,
      'guest-record': (count) =>
        `only a guest’s copy has the vote, so the record ends before it. Events left out: ${count}.`,
      withheld: (count) => `internal comments or events whose content is on none of these devices: ${count}.`,
      files: (count) => `missing photos or attachments: ${count}.`,
      seal: () => 'the lost server’s signature is missing. The code is unchanged.',
      'frozen-edits': (count) => `the text is frozen, so unsynced edits stay on their devices (${count}).`,
    },
  },
}

export const describeLoss = ({ title, kind, count, files = [] }: TitledLoss, words: Words): string =>
  words.loss(title ?? words.untitled, words.losses[kind](count, files.join(', ')))
