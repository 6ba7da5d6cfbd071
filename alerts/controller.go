package alerts

// Controller is who answers for what the county keeps about people, as the law has everybody told before they give anything.
type Controller struct {
	Name    Text   `yaml:"name" json:"name"`
	Contact string `yaml:"contact" json:"contact" doc:"telephone number or address for questions, corrections and deletion"`
}

func (p *problems) controller(c *Controller) {
	if c == nil {
		return
	}
	p.refuse(c.Name.Zh == "" || c.Name.En == "", "请填写单位的中文和英文名称",
		"controller.name: give zh and en")
	p.refuse(c.Contact == "", "请填写群众能联系到该单位的电话或地址",
		"controller.contact: give the telephone number or address at which people reach the controller")
	p.text("controller.name.zh", c.Name.Zh, maxLine)
	p.text("controller.name.en", c.Name.En, maxLine)
	p.text("controller.contact", c.Contact, maxLine)
}
