package alerts

var roleNames = map[Role]Text{
	Reporter:        {Zh: "群众", En: "Public"},
	Informant:       {Zh: "信息员", En: "Informant"},
	GridWorker:      {Zh: "网格员", En: "Grid worker"},
	GridLeader:      {Zh: "网格长", En: "Grid leader"},
	Volunteer:       {Zh: "志愿者", En: "Volunteer"},
	Guard:           {Zh: "物业保安", En: "Guard"},
	EnterpriseMgr:   {Zh: "企业负责人", En: "Enterprise manager"},
	VillageCadre:    {Zh: "村干部", En: "Village cadre"},
	Mediator:        {Zh: "人民调解员", En: "Mediator"},
	AuxiliaryPolice: {Zh: "辅警", En: "Auxiliary police"},
	Officer:         {Zh: "民警", En: "Officer"},
	Dispatcher:      {Zh: "调度员", En: "Dispatcher"},
	TownshipCentre:  {Zh: "乡镇中心", En: "Township centre"},
	CountyCentre:    {Zh: "县指挥中心", En: "County centre"},
	DepartmentDesk:  {Zh: "归口部门", En: "Department desk"},
	FollowUpCaller:  {Zh: "回访员", En: "Follow-up caller"},
	Auditor:         {Zh: "督察", En: "Auditor"},
	Admin:           {Zh: "管理员", En: "Admin"},
}

// RoleName returns what people call a role, shipped or the county's own; its id, if these rules do not have it.
func (r *Rules) RoleName(role Role) Text {
	if name, shipped := roleNames[role]; shipped {
		return name
	}
	if row, own := r.Roles[role]; own {
		return row.Name
	}
	return Text{Zh: string(role), En: string(role)}
}
