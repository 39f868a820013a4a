import { messages } from './messages.ts'

/** Work that was set aside, and the app without a network. */
export const syncWords = messages({
  'zh-Hans': {
    asideButton: (count: number) => `未能提交的修改 ${count}`,
    restored: '服务器恢复过数据，正文已换成恢复出的那一份。',
    diverged: '这台设备上的文字与服务器的不一致，已换成服务器上的文字。',
    resyncedKept: (button: string) => `不同的段落没有丢，点右上角“${button}”可以对照取用。`,
    newVersion: '有新版本。',
    update: '更新页面',
    othersWork: (name: string, title: string, count: number) =>
      `${name}在这台设备上还有未同步的修改：《${title}》${count} 处。只有本人登录后才会同步。`,
    exportWork: '导出为文件',
    planDeleted: '主席或创建人已删除这份计划，或不再分享给您。您写的还在这台设备上，可以复制或导出。',
    notSignedIn: (name: string) =>
      `${name}在这个浏览器里的登录已失效。如果有误，请联系主席。文字还在这台设备上，可以复制或导出。`,
    copyText: '复制全文',
    logoutDrafts: (count: number) =>
      `有 ${count} 份计划在建议模式里的修改还没有提交。退出后它们留在这台设备上，再次登录后才能提交。`,
    logoutUnsynced: (count: number) =>
      `还有 ${count} 处修改没有同步。退出后它们留在这台设备上，等您再次登录时同步。确定退出吗？`,
    readOnly: (role: string) => `您的身份是${role}，可以阅读，不能修改正文。`,
    readOnlyStage: (stage: string) => `当前处于“${stage}”阶段，正文不能修改。`,
  },
  'zh-Hant': {
    resyncedKept: (button: string) => `不同的段落沒有遺失，點右上角「${button}」即可對照取用。`,
    othersWork: (name: string, title: string, count: number) =>
      `${name}在這台裝置上還有未同步的修改：《${title}》${count} 處。須由本人登入才會同步。`,
    exportWork: '匯出成檔案',
    planDeleted: '主席或建立者已刪除這份計畫，或不再分享給您。您寫的內容還在這台裝置上，可以複製或匯出。',
    notSignedIn: (name: string) =>
      `${name}在這個瀏覽器的登入已失效。如果有誤，請聯絡主席。文字還在這台裝置上，可以複製或匯出。`,
    logoutDrafts: (count: number) =>
      `有 ${count} 份計畫在建議模式裡的修改還沒有提交。登出後會留在這台裝置，再次登入後才能提交。`,
    logoutUnsynced: (count: number) =>
      `還有 ${count} 處修改尚未同步。登出後會留在這台裝置，等您再次登入時同步。確定要登出嗎？`,
  },
  en: {
    asideButton: (count: number) => `Changes not accepted: ${count}`,
    restored: 'The server’s data was restored or recovered, and the text is now that one.',
    diverged: 'The text on this device differed from the server’s, which has taken its place.',
    resyncedKept: (button: string) =>
      ` The passages that differed are kept: see “${button}” at the top right.`,
    newVersion: 'There is a new version.',
    update: 'Update the page',
    othersWork: (name: string, title: string, count: number) =>
      `${name} has unsynced changes on this device: “${title}”, ${count === 1 ? '1 place' : `${count} places`}. They sync only when ${name} signs in.`,
    exportWork: 'Export as a file',
    planDeleted:
      'This plan was deleted or is no longer shared with you. What you wrote is still on this device: copy or export it.',
    notSignedIn: (name: string) =>
      `${name} is no longer signed in here. Ask the chair if this is a mistake. The text is still on this device: copy or export it.`,
    copyText: 'Copy the text',
    logoutDrafts: (count: number) =>
      `Your changes in suggesting mode are not submitted in ${count === 1 ? '1 plan' : `${count} plans`}. They stay on this device until you sign in again.`,
    logoutUnsynced: (count: number) =>
      `${count === 1 ? '1 change is' : `${count} changes are`} not synced yet, kept on this device until you sign in again. Sign out?`,
    readOnly: (role: string) => `As a ${role.toLowerCase()} you can read the text but not change it.`,
    readOnlyStage: (stage: string) => `The document is at the stage “${stage}”; its text cannot be changed.`,
  },
})
