import { messages } from '../../i18n/messages.ts'

export const templateWords = messages({
  'zh-Hans': {
    save: '存为模板',
    intro: '保存当前的正文、格式和图片，不含意见、表决和执行情况。本委员会的委员都可以使用。',
    name: '模板名称',
    nameTaken: '已有同名模板，请换一个名称。',
    saved: (name: string) => `已存为模板“${name}”，在首页新建计划时可以选用。`,
    savedTemplates: '已保存的模板',
    manage: '管理模板',
    unavailable: '暂时无法加载已保存的模板',
    empty: '还没有模板。在计划的菜单中选择“存为模板”即可添加。',
    deleteTitle: (name: string) => `删除模板“${name}”？`,
    deleteBody: '删除后无法恢复。用它新建的计划不受影响。',
  },
  'zh-Hant': {
    save: '另存為範本',
    intro: '儲存目前的內文、格式和圖片，不含意見、表決和執行情形。本委員會的委員都可以使用。',
    unavailable: '暫時無法載入已儲存的範本',
    empty: '還沒有範本。在計畫的選單中選擇「另存為範本」即可新增。',
    deleteBody: '刪除後無法復原。用它建立的計畫不受影響。',
  },
  en: {
    save: 'Save as template',
    intro:
      'Saves the text, formatting and images, without comments, votes or progress. All committee members can use it.',
    name: 'Template name',
    nameTaken: 'A template with this name exists. Choose another name.',
    saved: (name: string) => `Saved “${name}”. Choose it on the home page when you create a plan.`,
    savedTemplates: 'Saved templates',
    manage: 'Manage templates',
    unavailable: 'Saved templates could not be loaded',
    empty: 'No templates yet. Choose “Save as template” in a plan’s menu.',
    deleteTitle: (name: string) => `Delete the template “${name}”?`,
    deleteBody: 'This cannot be undone. Plans made from it are not affected.',
  },
})
